package io.gregor.handlers.data.internal;

import io.gregor.api.Request;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.dispatch.RecordFilters.Batches;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.replication.Replicas;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.storage.internals.log.RecordValidationException;

/** Passes the authorized batches of a Produce request through the record filters. Immutable. */
public final class FilteredWrites {
    private FilteredWrites() {}

    /** Whether a processor may run all filters of the request. */
    public static boolean areBrief(Request request, ServedMetadata metadata) {
        RecordFilters filters = RecordFiltering.of(request, metadata);
        if (filters != null) {
            for (TopicProduceData topic :
                    request.body(ProduceRequest.class).data().topicData()) {
                String name = PlainAppends.name(topic, metadata.cache());
                if (!filters.areBrief(name) || (filters.covers(name) && isCompressed(topic))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** A filter that changes a record has its batch compressed again. */
    private static boolean isCompressed(TopicProduceData topic) {
        for (var partition : topic.partitionData()) {
            if (!BatchHeaders.isUncompressed(partition.records())) {
                return true;
            }
        }
        return false;
    }

    /** Replaces each element by its result, and then runs {@code done}. A refused batch carries its refusal to the log. */
    public static void filter(RecordFilters filters, Replicas replicas, List<PartitionRecords> records, Runnable done) {
        if (!coversAny(filters, records)) {
            done.run();
            return;
        }
        List<Batches> written = new ArrayList<>(records.size());
        for (PartitionRecords one : records) {
            TopicPartition partition = one.partition().topicPartition();
            written.add(new Batches(
                    partition, one.records(), List.of(), replicas.isLeader(partition) ? null : notLeader()));
        }
        filters.filter(written, results -> {
            for (int i = 0; i < results.size(); i++) {
                Batches result = results.get(i);
                PartitionRecords filtered = records.get(i).filtered((MemoryRecords) result.records(), result.refusal());
                if (result.watcher() != null) {
                    filtered = filtered.watchedBy(result.watcher());
                }
                records.set(i, result.hasGaps() ? filtered.withGaps() : filtered);
            }
            done.run();
        });
    }

    private static boolean coversAny(RecordFilters filters, List<PartitionRecords> records) {
        for (PartitionRecords one : records) {
            if (filters.covers(one.partition().topic())) {
                return true;
            }
        }
        return false;
    }

    /** Spares the filters a batch that the producer will send elsewhere, and holds if this broker is elected meanwhile. */
    private static RecordValidationException notLeader() {
        return new RecordValidationException(Errors.NOT_LEADER_OR_FOLLOWER.exception(), List.of());
    }
}
