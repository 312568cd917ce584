package io.gregor.junit;

import java.nio.file.Path;
import java.util.List;

/**
 * A broker of a {@link GregorCluster}. It keeps its ports and its data while it is away. When its session of
 * three seconds ends, other brokers lead its partitions; after a kill, usually sooner. It is back for the next test. Shared: one thread at a time changes it.
 */
public final class Broker {
    private final Lease lease;
    private final Node node;

    Broker(Lease lease, Node node) {
        this.lease = lease;
        this.node = node;
    }

    /** Its {@code node.id}, from 1 or from {@link GregorClusterBuilder#firstBrokerId}. */
    public int id() {
        return node.id;
    }

    /** The host and port for clients. */
    public String address() {
        return lease.endpoints.servers(List.of(node));
    }

    /** Its directory, with {@code logs}, {@code data} and {@code deploy}. */
    public Path home() {
        return node.home();
    }

    /** False while it is stopped, killed or paused. */
    public boolean isRunning() {
        return node.state() == Node.State.RUNNING;
    }

    /** Stops it as an operator does: it hands its partitions over first. Waits for the end of its process. */
    public void stop() {
        lease.requireHeld();
        lease.endpoints.refresh(node);
        node.stop(lease.limit);
    }

    /** Ends its process with SIGKILL, and waits for that. */
    public void kill() {
        lease.requireHeld();
        lease.endpoints.refresh(node);
        node.kill();
    }

    /**
     * Freezes its process with SIGSTOP. Its connections stay open, and get no response.
     *
     * @throws IllegalStateException if it is stopped
     */
    public void pause() {
        lease.requireHeld();
        lease.endpoints.refresh(node);
        node.pause();
    }

    /**
     * Starts it again, or ends its pause. Waits until it has caught up with each partition that has a leader.
     *
     * @throws IllegalStateException if that exceeds the cluster's limit, or the broker refuses to start
     */
    public void start() {
        lease.run(List.of(node));
    }

    /**
     * Runs a command in its shell, as {@code gregor shell} does in the project's directory. Later test classes then get another cluster.
     *
     * @param command one command line, or the words of a command
     * @return its output
     * @throws IllegalArgumentException if the command fails, with its message
     * @throws IllegalStateException if the broker is stopped or paused
     */
    public String shell(String... command) {
        ClusterPool.SHARED.neverLendAgain(lease);
        lease.endpoints.follow();
        return lease.shell(node, List.of(command));
    }

    /**
     * Reads a metric that a plugin has declared with {@code PluginMetrics}.
     *
     * @param labels select the series, each as {@code label=value}
     * @return the sum of their counts, of a gauge's values, or of the numbers of a timing's durations; 0 without a series
     */
    public double metric(String name, String... labels) {
        return lease.get("metric=" + name, () -> lease.client.metric(node.home(), name, List.of(labels)));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Broker broker && broker.node == node;
    }

    @Override
    public int hashCode() {
        return node.id;
    }

    @Override
    public String toString() {
        return "broker=" + node.id;
    }
}
