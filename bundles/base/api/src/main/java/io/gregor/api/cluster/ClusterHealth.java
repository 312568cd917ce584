package io.gregor.api.cluster;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/** Tells a plugin whether the cluster can bear its background work. Shared: any thread. */
@ProviderType
public interface ClusterHealth {
    /**
     * Asks each node on a new connection, so call it at most every few seconds. Does not block.
     *
     * @return the reports by node id; never fails. It lacks Kafka's nodes, and those that do not answer within 3 seconds
     */
    CompletionStage<Map<Integer, Report>> reports();

    /**
     * Connects to a broker's registered addresses, and sends nothing. That tells a fenced broker that has stopped from one
     * that is frozen. Does not block.
     *
     * @param brokerId its {@code node.id}
     * @return completes within 250 ms after the names are resolved; never fails
     */
    default CompletionStage<Probe> probe(int brokerId) {
        return CompletableFuture.completedFuture(Probe.SILENT);
    }

    /** What a broker's ports do with a new connection. */
    enum Probe {
        /** None answers: the host is down or cut off, or the broker is not registered. */
        SILENT,
        /** The host refuses it, so the process has ended, or is still starting. */
        REFUSE,
        /** One accepts it, so the process exists. */
        ACCEPT
    }

    /**
     * The state of a node. Its counts begin at 0 again after a restart, and may after an update.
     *
     * @param isUpdating whether it is taking over a release, or leads an update or a restart of the cluster
     * @param produceRequests the Produce requests that it has completed
     * @param produceTimeNs the sum of their times, with the waits for replicas
     */
    record Report(boolean isUpdating, long produceRequests, long produceTimeNs) {}
}
