package io.gregor.internal.replication;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/**
 * One partition and its replicas. Immutable.
 *
 * @param registration the leader, epochs, assignment, ISR and ELR in this broker's metadata
 * @param minIsr {@code min.insync.replicas}, capped at the number of replicas
 * @param replicas in the order of the assignment
 */
public record PartitionStatus(
        TopicPartition partition, PartitionRegistration registration, int minIsr, List<ReplicaStatus> replicas) {
    /** The states of a partition, worst first. */
    public enum State {
        OFFLINE,
        UNDER_MIN_ISR,
        UNDER_REPLICATED,
        REASSIGNING,
        OK
    }

    /** The worst state that applies. As in Kafka's metrics, a replica that is being added is not a missing one. */
    public State state() {
        if (!registration.hasLeader()) {
            return State.OFFLINE;
        }
        if (registration.isr.length < minIsr) {
            return State.UNDER_MIN_ISR;
        }
        if (registration.isr.length < registration.replicas.length - registration.addingReplicas.length) {
            return State.UNDER_REPLICATED;
        }
        return isReassigning(registration) ? State.REASSIGNING : State.OK;
    }

    /** Whether the stop of this broker takes a replica from an ISR that has none to spare. */
    public boolean needs(int broker) {
        return Replicas.contains(registration.isr, broker) && registration.isr.length <= minIsr;
    }

    /** Whether a reassignment is adding or removing replicas. */
    public static boolean isReassigning(PartitionRegistration registration) {
        return registration.addingReplicas.length > 0 || registration.removingReplicas.length > 0;
    }
}
