package io.gregor.handlers.data.internal;

import io.gregor.api.Request;
import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.shared.fetch.OffsetBridge;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.jspecify.annotations.Nullable;

/**
 * Serves a Fetch that may come from kafka-go, which shows the marker of an {@link OffsetBridge} to the application and
 * does not get past an empty batch. This class removes the marker. If that leaves no record, it reads on behind the
 * marker, and at the end of the log it waits as any fetch does.
 *
 * <p>Handed from thread to thread with the request; any thread may force it to complete.
 */
public final class ReadAhead {
    /** kafka-go uses the versions 5 and 10. kafka-python 2.0.2 needs its bridge in version 4, and kafkajs in 11. */
    private static final short OLDEST_VERSION = 5;

    private static final short NEWEST_VERSION = 10;

    /** So many reads are made even if the fetch may wait no longer. */
    private static final int MIN_READS = 16;

    /** Each filtered read leaves a callback on the request. The next fetch continues where this one has ended. */
    private static final int MAX_READS = 1_000;

    private static final long PRODUCER_OF_BRIDGES =
            OffsetBridge.endAt(List.of(), 0, 0, true).firstBatch().producerId();

    private final Request request;
    private final List<PartitionFetch> requested;
    private final PassedGaps gaps;
    private final Time time;
    private final long deadlineMs;

    /** The consumer's own offsets in the partitions that are read at a later one. */
    private final Map<TopicIdPartition, Long> fetchOffsets = new HashMap<>();

    private final Queue<Runnable> waits = new ConcurrentLinkedQueue<>();
    private volatile boolean isForced;
    private volatile boolean isDone;
    private int reads;

    /** One filtered read of the requested partitions. */
    public interface Read {
        /** Returns the action that ends the wait, if the read waits. */
        @Nullable
        Runnable start(int maxWaitMs, Consumer<List<FetchPartitionData>> done);
    }

    /** Moves the offsets in {@code requested} from now on. */
    public ReadAhead(Request request, List<PartitionFetch> requested, PassedGaps gaps, Time time) {
        this.request = request;
        this.requested = requested;
        this.gaps = gaps;
        this.time = time;
        this.deadlineMs = time.hiResClockMs() + request.body(FetchRequest.class).maxWait();
    }

    /** Whether the fetch looks like one of kafka-go. An old Java client differs by its fetch session. */
    public static boolean serves(Request request, FetchRequest fetch) {
        return fetch.version() >= OLDEST_VERSION
                && fetch.version() <= NEWEST_VERSION
                && fetch.metadata().epoch() == FetchMetadata.FINAL_EPOCH
                && EmptyBatches.mayStop(request);
    }

    /** Reads until there is something to respond with. Returns the action that completes the fetch early, or null. */
    public @Nullable Runnable start(Read read, Consumer<List<FetchPartitionData>> respond) {
        for (int i = 0; i < requested.size(); i++) {
            PartitionFetch one = requested.get(i);
            advance(i, gaps.take(request.context().connectionId, one.partition(), one.request().fetchOffset));
        }
        readNext(read, respond);
        return isDone ? null : this::forceComplete;
    }

    private void forceComplete() {
        isForced = true;
        waits.forEach(Runnable::run);
    }

    private void readNext(Read read, Consumer<List<FetchPartitionData>> respond) {
        reads++;
        Runnable wait = read.start(remainingMs(), results -> {
            List<FetchPartitionData> sent = new ArrayList<>(results);
            boolean hasAdvanced = false;
            for (int i = 0; i < sent.size(); i++) {
                hasAdvanced |= removeMarker(sent, i);
            }
            if (hasAdvanced && sent.stream().allMatch(ReadAhead::isBlank) && mayReadAgain()) {
                request.later(() -> readNext(read, respond));
            } else {
                isDone = true;
                rememberGaps(sent);
                respond.accept(sent);
            }
        });
        if (wait != null) {
            waits.add(wait);
            if (isForced) {
                wait.run();
            }
        }
    }

    private int remainingMs() {
        return (int) Math.max(0, deadlineMs - time.hiResClockMs());
    }

    private boolean mayReadAgain() {
        return !isForced && reads < (remainingMs() > 0 ? MAX_READS : MIN_READS);
    }

    /** Returns whether the partition had no record for the consumer, and is now to be read behind the marker. */
    private boolean removeMarker(List<FetchPartitionData> sent, int index) {
        FetchPartitionData one = sent.get(index);
        RecordBatch marker = markerOf(one.records);
        if (marker == null) {
            return false;
        }
        Records kept = one.records.slice(0, one.records.sizeInBytes() - marker.sizeInBytes());
        long fetchOffset = requested.get(index).request().fetchOffset;
        boolean hasRecord = kept.lastBatch()
                .filter(last -> last.lastOffset() >= fetchOffset)
                .isPresent();
        sent.set(
                index,
                FilteredFetch.with(
                        one,
                        one.error,
                        hasRecord ? kept : MemoryRecords.EMPTY,
                        one.abortedTransactions.orElse(List.of())));
        return !hasRecord && advance(index, marker.nextOffset());
    }

    /** The marker of a bridge in which these records end. Stored records have none, so their file is not read. */
    private static @Nullable RecordBatch markerOf(Records records) {
        if (!(records instanceof MemoryRecords)) {
            return null;
        }
        try {
            return records.lastBatch()
                    .filter(last -> last.isControlBatch() && last.producerId() == PRODUCER_OF_BRIDGES)
                    .orElse(null);
        } catch (KafkaException foundByTheConsumer) {
            return null;
        }
    }

    private boolean advance(int index, long offset) {
        PartitionFetch one = requested.get(index);
        if (offset <= one.request().fetchOffset) {
            return false;
        }
        fetchOffsets.putIfAbsent(one.partition(), one.request().fetchOffset);
        requested.set(index, EmptyBatches.from(one, offset));
        return true;
    }

    private void rememberGaps(List<FetchPartitionData> sent) {
        for (int i = 0; i < sent.size(); i++) {
            PartitionFetch one = requested.get(i);
            Long fetchOffset = fetchOffsets.get(one.partition());
            if (fetchOffset != null && isBlank(sent.get(i))) {
                gaps.put(request.context().connectionId, one.partition(), fetchOffset, one.request().fetchOffset);
            }
        }
    }

    private static boolean isBlank(FetchPartitionData one) {
        return one.error == Errors.NONE && one.records.sizeInBytes() == 0;
    }
}
