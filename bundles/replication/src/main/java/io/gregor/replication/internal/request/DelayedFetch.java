package io.gregor.replication.internal.request;

import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.partition.PartitionReads;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.server.purgatory.DelayedOperation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.LogOffsetSnapshot;

/**
 * A fetch that waits for {@code fetch.min.bytes}. It completes when there are enough bytes, when a partition has an
 * error or the fetch offset is on an older segment, or after {@code fetch.max.wait.ms}. On completion it reads the logs
 * again. Shared: any thread; its completion runs once.
 */
final class DelayedFetch extends DelayedOperation {
    private static final int UNCHECKED_EPOCH = -1;

    private final FetchReader reader;
    private final FetchParams params;
    private final List<PartitionFetch> requested;
    private final List<LogOffsetMetadata> positions;
    private final Consumer<List<FetchPartitionData>> done;

    /**
     * @param requested the partitions to read
     * @param positions the log position of each partition's first read, in the same order
     */
    DelayedFetch(
            FetchReader reader,
            FetchParams params,
            List<PartitionFetch> requested,
            List<LogOffsetMetadata> positions,
            Consumer<List<FetchPartitionData>> done) {
        super(params.maxWaitMs);
        this.reader = reader;
        this.params = params;
        this.requested = requested;
        this.positions = positions;
        this.done = done;
    }

    @Override
    public boolean tryComplete() {
        long bytes = 0;
        for (int i = 0; i < requested.size(); i++) {
            LogOffsetMetadata position = positions.get(i);
            if (position.equals(LogOffsetMetadata.UNKNOWN_OFFSET_METADATA)) {
                continue;
            }
            try {
                long more = bytesBeyond(position, requested.get(i));
                if (more < 0) {
                    return forceComplete();
                }
                bytes += more;
            } catch (RuntimeException seenAgainByTheRead) {
                return forceComplete();
            }
        }
        return bytes >= params.minBytes && forceComplete();
    }

    /** The number of readable bytes; -1 if the fetch must complete immediately. */
    private long bytesBeyond(LogOffsetMetadata position, PartitionFetch fetch) {
        FetchRequest.PartitionData request = fetch.request();
        Partition partition = reader.partition(fetch.partition());
        LogOffsetSnapshot offsets = PartitionReads.offsets(
                partition, request.currentLeaderEpoch.orElse(UNCHECKED_EPOCH), params.fetchOnlyLeader());
        LogOffsetMetadata end =
                switch (params.isolation) {
                    case LOG_END -> offsets.logEndOffset();
                    case HIGH_WATERMARK -> offsets.highWatermark();
                    case TXN_COMMITTED -> offsets.lastStableOffset();
                };
        if (position.messageOffset > end.messageOffset) {
            return -1;
        }
        if (PartitionReads.isDiverging(partition, request)) {
            return -1;
        }
        if (position.messageOffset == end.messageOffset || reader.throttles(partition, params)) {
            return 0;
        }
        if (position.onOlderSegment(end)) {
            return -1;
        }
        return position.onSameSegment(end) ? Math.min(end.positionDiff(position), request.maxBytes) : 0;
    }

    @Override
    public void onExpiration() {
        reader.markExpired(params);
    }

    @Override
    public void onComplete() {
        done.accept(reader.readAgain(params, requested));
    }

    @Override
    public String toString() {
        return "DelayedFetch(params=" + params + ", partitions=" + requested.size() + ")";
    }
}
