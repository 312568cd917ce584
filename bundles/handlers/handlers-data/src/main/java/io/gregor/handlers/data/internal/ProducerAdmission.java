package io.gregor.handlers.data.internal;

import io.gregor.internal.replication.ProducerLimit;
import io.gregor.internal.replication.ProducerLimit.ReachedException;
import io.gregor.internal.replication.Replicas;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.util.List;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * Asks the producer limit for one Produce request. A decision that is made ahead of the append stays in force for it.
 * Owned by the thread that handles the request.
 */
public final class ProducerAdmission {
    private final Replicas replicas;
    private final ProducerLimit limit;
    private final RequestContext client;
    private @Nullable ReachedException refusal;
    private boolean admitsAll;

    public ProducerAdmission(Replicas replicas, ProducerLimit limit, RequestContext client) {
        this.replicas = replicas;
        this.limit = limit;
        this.client = client;
    }

    /** Throws a {@link ReachedException} unless the request may give its producer an entry in a partition. */
    public void admit() {
        if (refusal != null) {
            throw refusal;
        }
        if (!admitsAll) {
            limit.admit(client);
        }
    }

    /** Whether the batch needs an entry that it may not add. All further entries of the request are then refused. */
    public boolean refuses(PartitionRecords one) {
        UnifiedLog log = replicas.log(one.partition().topicPartition()).orElse(null);
        if (log == null || ProducerLimit.isKnown(log, one.records().firstBatch().producerId())) {
            return false;
        }
        try {
            admit();
            return false;
        } catch (ReachedException reached) {
            refusal = reached;
            return true;
        }
    }

    /**
     * Admits all batches of one producer, or refuses all, for the reason that {@link WholeRefusal} gives. The request can
     * exceed the limit by one entry for each of its partitions.
     */
    public void decideForAll(List<PartitionRecords> all) {
        admitsAll = all.stream().noneMatch(one -> one.refusal() == null && refuses(one));
        if (refusal != null) {
            WholeRefusal.refuseRemaining(all, refusal);
        }
    }
}
