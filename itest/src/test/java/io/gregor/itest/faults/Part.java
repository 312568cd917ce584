package io.gregor.itest.faults;

import java.util.List;
import java.util.Map;

/**
 * Brings faults or changes, and prepares the nodes for them. A part whose faults and changes are not chosen gets no
 * other call. The methods are in the order of their calls; those with a node come from any thread.
 */
public interface Part extends AutoCloseable {
    /** The same list for Gregor and Kafka. */
    default List<Fault> faults() {
        return List.of();
    }

    /** The changes that these nodes can make. */
    default List<Fault> changes(boolean isKafka) {
        return List.of();
    }

    /** The names of the changes that {@code all} leaves out. */
    default List<String> onlyByName() {
        return List.of();
    }

    /** Called before any node is prepared. */
    default void open(Testbed testbed) {}

    /** Called before the node is formatted. Its home and its empty data directory exist. */
    default void prepare(Node node) {}

    /** Edits the node's properties file, before formatting and before each start. */
    default void settings(Node node, Map<String, String> settings) {}

    /** Adds variables for the node's process, before each start. */
    default void environment(Node node, Map<String, String> environment) {}

    /** Called when the cluster serves, before the workload starts. */
    default void ready() {}

    /** Edits {@link Testbed#clientSettings}. */
    default void clientSettings(boolean isLibrdkafka, Map<String, String> settings) {}

    /** Whether the part has done what the run is for, which ends all faults and changes. Any thread. */
    default boolean isFinished() {
        return false;
    }

    /** Called when the cluster has healed after the last fault, for checks of the part's own. */
    default void verify() {}

    /** Called when the clients have ended, while the nodes still run. */
    default void atRest() {}

    /** Called when all nodes have ended and their replicas are compared. */
    @Override
    default void close() {}
}
