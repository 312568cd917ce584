package io.gregor.shared.fault;

import org.slf4j.Logger;

/** Runs one of the many tasks of a thread, so that its failure does not keep the others from running. Immutable. */
public final class Guarded {
    private Guarded() {}

    /** Runs the task on this thread. Logs an unchecked exception or a class that cannot be linked as {@code failure}. */
    public static void run(Runnable task, Logger logger, String failure) {
        try {
            task.run();
        } catch (RuntimeException | LinkageError fault) {
            logger.error(failure, fault);
        }
    }
}
