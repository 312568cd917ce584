package io.gregor.plugins.internal.deploy;

/** Takes the tasks for the deployer thread whose callers wait for a result. Shared: any thread. */
public interface DeployerQueue {
    /** What to tell the caller of a task that was dropped. */
    String STOPPED = "the bundle io.gregor.plugins was stopped or replaced; try again when it runs";

    /** Queues a task, and never blocks. If the thread ends before the task begins, {@code ifDropped} runs instead. */
    void submit(Runnable task, Runnable ifDropped);
}
