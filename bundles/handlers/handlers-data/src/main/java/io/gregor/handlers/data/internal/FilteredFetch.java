package io.gregor.handlers.data.internal;

import io.gregor.api.Request;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.dispatch.RecordFilters.Batches;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.replication.Replicas.PartitionFetch;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.jspecify.annotations.Nullable;

/** Passes what a consumer's Fetch has read through the record filters. Handed from thread to thread with the request. */
public final class FilteredFetch {
    private final Request request;
    private final @Nullable RequestContext reader;
    private final ServedMetadata metadata;
    private final List<PartitionFetch> requested;
    private @Nullable RecordFilters atStart;
    private boolean isFiltered;
    private boolean hasRefusals;

    /** The reader is the user for whom a broker fetches, if any. */
    public FilteredFetch(
            Request request, @Nullable RequestContext reader, ServedMetadata metadata, List<PartitionFetch> requested) {
        this.request = request;
        this.reader = reader;
        this.metadata = metadata;
        this.requested = requested;
    }

    /** Moves the partitions whose filter is missing or out from the requested ones to the builder's refusals. */
    public void beforeRead(FetchResponseBuilder builder) {
        RecordFilters filters = currentFilters();
        atStart = filters;
        if (filters != null) {
            hasRefusals = requested.removeIf(one -> {
                boolean isCovered = filters.covers(one.partition().topic());
                boolean isRefused =
                        isCovered && filters.isUnavailable(one.partition().topic());
                isFiltered |= isCovered;
                if (isRefused) {
                    builder.refuse(one.partition(), Errors.REPLICA_NOT_AVAILABLE);
                }
                return isRefused;
            });
        }
    }

    private @Nullable RecordFilters currentFilters() {
        RecordFilters filters = RecordFiltering.of(request, metadata);
        return filters == null || reader == null ? filters : filters.readBy(reader);
    }

    /** The most bytes to read. */
    public int maxBytes() {
        return isFiltered ? RecordFiltering.MAX_FETCH_BYTES : Integer.MAX_VALUE;
    }

    /** Filters by the present settings, because a topic may have got its filter while the fetch waited. Any thread. */
    public void filter(List<FetchPartitionData> read, Consumer<List<FetchPartitionData>> done) {
        RecordFilters filters = currentFilters();
        if (!isFiltered && (filters == null || !(coversAny(filters) || needsBridge(filters, read)))) {
            done.accept(read);
            return;
        }
        RecordFilters used = filters == null ? Objects.requireNonNull(atStart) : filters;
        List<FetchPartitionData> results = new ArrayList<>(read);
        List<Integer> places = new ArrayList<>();
        List<Batches> batches = new ArrayList<>();
        for (int i = 0; i < read.size(); i++) {
            FetchPartitionData one = read.get(i);
            TopicPartition partition = requested.get(i).partition().topicPartition();
            if (one.records.sizeInBytes() > 0) {
                places.add(i);
                batches.add(new Batches(
                        partition,
                        used.needsBridge(partition.topic(), one.records)
                                ? one.records.slice(0, RecordFiltering.MAX_FETCH_BYTES)
                                : one.records,
                        one.abortedTransactions.orElse(List.of()),
                        RecordFiltering.ifDeleted(partition, metadata)));
            }
        }
        request.later(() -> used.filter(batches, filtered -> {
            for (int i = 0; i < filtered.size(); i++) {
                results.set(places.get(i), result(read.get(places.get(i)), filtered.get(i)));
            }
            if (wouldSpin(results, !batches.isEmpty())) {
                used.afterBackoff(() -> done.accept(results));
            } else {
                done.accept(results);
            }
        }));
    }

    /** Whether the consumer gets no further, and asks again at once. */
    private boolean wouldSpin(List<FetchPartitionData> results, boolean hasRead) {
        return (hasRefusals || hasRead) && results.stream().noneMatch(one -> advances(one.records));
    }

    /** kafka-python 2.0.2 ignores the end of an empty batch if that is offset 0. */
    private static boolean advances(Records records) {
        if (!(records instanceof MemoryRecords)) {
            return records.sizeInBytes() > 0;
        }
        return records.lastBatch()
                .filter(last -> last.lastOffset() > 0 || !Objects.equals(last.countOrNull(), 0))
                .isPresent();
    }

    private boolean needsBridge(RecordFilters filters, List<FetchPartitionData> read) {
        for (int i = 0; i < read.size(); i++) {
            if (filters.needsBridge(requested.get(i).partition().topic(), read.get(i).records)) {
                return true;
            }
        }
        return false;
    }

    private boolean coversAny(RecordFilters filters) {
        for (PartitionFetch one : requested) {
            if (filters.covers(one.partition().topic())) {
                return true;
            }
        }
        return false;
    }

    private FetchPartitionData result(FetchPartitionData read, Batches filtered) {
        RecordValidationException refusal = filtered.refusal();
        hasRefusals |= refusal != null;
        return new FetchPartitionData(
                refusal == null ? read.error : Errors.forException(refusal.invalidException()),
                read.highWatermark,
                read.logStartOffset,
                refusal == null ? filtered.records() : MemoryRecords.EMPTY,
                read.divergingEpoch,
                read.lastStableOffset,
                read.abortedTransactions.map(before -> filtered.aborted()),
                read.preferredReadReplica,
                read.isReassignmentFetch);
    }
}
