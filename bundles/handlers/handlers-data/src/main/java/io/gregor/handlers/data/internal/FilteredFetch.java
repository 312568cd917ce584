package io.gregor.handlers.data.internal;

import io.gregor.api.Request;
import io.gregor.internal.dispatch.RecordFilters;
import io.gregor.internal.dispatch.RecordFilters.Batches;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.replication.Replicas.PartitionFetch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.jspecify.annotations.Nullable;

/** Passes what a consumer's Fetch has read through the record filters. Handed from thread to thread with the request. */
public final class FilteredFetch {
    private static final short KAFKAJS_FETCH = 11;

    private final Request request;
    private final @Nullable RequestContext reader;
    private final ServedMetadata metadata;
    private final List<PartitionFetch> requested;
    private @Nullable RecordFilters atStart;
    private @Nullable FetchResponseBuilder response;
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
        response = builder;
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

    /** The most bytes to read. With several topics, a limit would let a refused one take the bytes of the others. */
    public int maxBytes() {
        return isFiltered
                        && requested.stream()
                                        .map(one -> one.partition().topic())
                                        .distinct()
                                        .count()
                                == 1
                        && !hasRefusals
                ? RecordFiltering.MAX_FETCH_BYTES
                : Integer.MAX_VALUE;
    }

    /** Filters by the present settings, because a topic may have got its filter while the fetch waited. Any thread. */
    public void filter(List<FetchPartitionData> read, Consumer<List<FetchPartitionData>> done) {
        RecordFilters filters = currentFilters();
        if (!isFiltered && (filters == null || !coversAny(filters))) {
            finish(read, false, done);
            return;
        }
        RecordFilters used = filters == null ? Objects.requireNonNull(atStart) : filters;
        List<FetchPartitionData> results = new ArrayList<>(read);
        List<Integer> places = new ArrayList<>();
        List<Batches> batches = new ArrayList<>();
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (int i = 0; i < read.size(); i++) {
            FetchPartitionData one = read.get(i);
            TopicPartition partition = requested.get(i).partition().topicPartition();
            if (one.records.sizeInBytes() > 0) {
                places.add(i);
                offsets.put(partition, requested.get(i).request().fetchOffset);
                batches.add(new Batches(
                        partition,
                        one.records,
                        one.abortedTransactions.orElse(List.of()),
                        RecordFiltering.ifDeleted(partition, metadata)));
            }
        }
        request.later(() -> used.filterFrom(offsets, batches, filtered -> {
            for (int i = 0; i < filtered.size(); i++) {
                int place = places.get(i);
                results.set(place, result(requested.get(place), read.get(place), filtered.get(i)));
            }
            // kafkajs discards a whole response for the error of one partition.
            if (hasRefusals
                    && response != null
                    && request.apiVersion() == KAFKAJS_FETCH
                    && EmptyBatches.mayStop(request)) {
                response.preferRecordsToRetries();
            }
            finish(results, hasRefusals || !batches.isEmpty(), done);
        }));
    }

    /** Delays the response if the consumer gets no further, because it asks again at once. */
    private void finish(List<FetchPartitionData> read, boolean maySpin, Consumer<List<FetchPartitionData>> done) {
        List<FetchPartitionData> bridged = EmptyBatches.mayStop(request) ? bridged(read) : null;
        List<FetchPartitionData> results = bridged == null ? read : bridged;
        if ((maySpin || bridged != null) && results.stream().noneMatch(one -> EmptyBatches.advances(one.records))) {
            RecordFiltering.afterBackoff(request, () -> done.accept(results));
        } else {
            done.accept(results);
        }
    }

    /** Null if no partition needs a bridge. */
    private @Nullable List<FetchPartitionData> bridged(List<FetchPartitionData> read) {
        List<FetchPartitionData> results = null;
        for (int i = 0; i < read.size(); i++) {
            FetchPartitionData one = read.get(i);
            Records bridge = EmptyBatches.bridge(one.records, request);
            if (bridge != null) {
                results = results == null ? new ArrayList<>(read) : results;
                results.set(i, with(one, one.error, bridge, List.of()));
            }
        }
        return results;
    }

    private boolean coversAny(RecordFilters filters) {
        for (PartitionFetch one : requested) {
            if (filters.covers(one.partition().topic())) {
                return true;
            }
        }
        return false;
    }

    private FetchPartitionData result(PartitionFetch wanted, FetchPartitionData read, Batches filtered) {
        RecordValidationException refusal = filtered.refusal();
        if (refusal == null) {
            return with(read, read.error, filtered.records(), filtered.aborted());
        }
        hasRefusals = true;
        if (response != null) {
            response.moveToEnd(wanted.partition());
        }
        return with(read, Errors.forException(refusal.invalidException()), MemoryRecords.EMPTY, List.of());
    }

    static FetchPartitionData with(
            FetchPartitionData read, Errors error, Records records, List<AbortedTransaction> aborted) {
        return new FetchPartitionData(
                error,
                read.highWatermark,
                read.logStartOffset,
                records,
                read.divergingEpoch,
                read.lastStableOffset,
                read.abortedTransactions.map(before -> aborted),
                read.preferredReadReplica,
                read.isReassignmentFetch);
    }
}
