package io.gregor.api.cluster;

import java.util.Map;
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
     * The state of a node. Its counts begin at 0 again after a restart, and may after an update.
     *
     * @param isUpdating whether it is taking over a release, or leads an update or a restart of the cluster
     * @param produceRequests the Produce requests that it has completed
     * @param produceTimeNs the sum of their times, with the waits for replicas
     */
    record Report(boolean isUpdating, long produceRequests, long produceTimeNs) {}
}
