package io.gregor.share.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.internal.share.SharePartitions.ShareFetchParams;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.server.share.fetch.PartitionMaxBytesStrategy;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One read attempt of a share fetch: takes the fetch locks, reads the logs, and acquires records. Owned by the thread
 * that is running its fetch; any thread may deliver the read results.
 */
final class FetchRound {
    private static final Logger LOGGER = LoggerFactory.getLogger(FetchRound.class);

    private static final PartitionMaxBytesStrategy MAX_BYTES_STRATEGY =
            PartitionMaxBytesStrategy.type(PartitionMaxBytesStrategy.StrategyType.UNIFORM);

    /** How many offsets to scan beyond the requested number, since other members may have acquired some. */
    private static final int EXTRA_OFFSETS = 4000;

    private final ShareContext context;
    private final ShareFetchParams wanted;
    private final FetchIsolation isolation;
    private final List<SharePartition> locked = new ArrayList<>();
    private final List<Long> offsets = new ArrayList<>();
    private final Map<TopicIdPartition, PartitionData> taken = new LinkedHashMap<>();
    private boolean hasScanned;

    @GuardedBy("this")
    private @Nullable List<FetchPartitionData> read;

    @GuardedBy("this")
    private boolean isAwaited;

    private FetchRound(ShareContext context, ShareFetchParams wanted) {
        this.context = context;
        this.wanted = wanted;
        this.isolation = context.settings().isolation(wanted.member().groupId());
    }

    /** Takes the fetch locks of the partitions that have available records. Returns null if it got none. */
    static @Nullable FetchRound tryLock(
            ShareContext context, ShareFetchParams wanted, List<SharePartition> partitions) {
        FetchRound round = new FetchRound(context, wanted);
        for (SharePartition partition : partitions) {
            round.tryLock(partition);
        }
        if (round.locked.isEmpty()) {
            return null;
        }
        long percent = round.locked.size() * 100L / partitions.size();
        context.metrics().recordTopicPartitionsFetchRatio(wanted.member().groupId(), percent);
        return round;
    }

    private void tryLock(SharePartition partition) {
        if (firstVisible(partition) < 0 || !partition.tryFetchLock()) {
            return;
        }
        long offset = firstVisible(partition);
        if (offset < 0) {
            partition.releaseFetchLock();
            return;
        }
        locked.add(partition);
        offsets.add(offset);
    }

    private long firstVisible(SharePartition partition) {
        return context.replicas()
                .log(partition.key().topicIdPartition().topicPartition())
                .map(log -> {
                    partition.logStartsAt(log.logStartOffset());
                    long next = partition.next();
                    long end = isolation == FetchIsolation.TXN_COMMITTED ? log.lastStableOffset() : log.highWatermark();
                    return next < end ? next : -1;
                })
                .orElse(-1L);
    }

    /**
     * Reads the locked partitions.
     *
     * @param later called when the read finishes, but only if it finishes asynchronously
     */
    void read(Runnable later) {
        Set<TopicIdPartition> partitions = new LinkedHashSet<>();
        locked.forEach(one -> partitions.add(one.key().topicIdPartition()));
        Map<TopicIdPartition, Integer> maxBytes =
                MAX_BYTES_STRATEGY.maxBytes(wanted.maxBytes(), partitions, partitions.size());
        List<PartitionFetch> requested = new ArrayList<>(locked.size());
        for (int i = 0; i < locked.size(); i++) {
            TopicIdPartition partition = locked.get(i).key().topicIdPartition();
            requested.add(new PartitionFetch(
                    partition,
                    new FetchRequest.PartitionData(
                            partition.topicId(),
                            offsets.get(i),
                            FetchRequest.INVALID_LOG_START_OFFSET,
                            maxBytes.getOrDefault(partition, wanted.maxBytes()),
                            Optional.empty())));
        }
        FetchParams params = new FetchParams(
                FetchRequest.CONSUMER_REPLICA_ID, -1, 0, 1, wanted.maxBytes(), isolation, Optional.empty());
        context.replicas().fetch(params, requested, results -> {
            if (arrive(results)) {
                later.run();
            }
        });
        synchronized (this) {
            isAwaited = read == null;
        }
    }

    private synchronized boolean arrive(List<FetchPartitionData> results) {
        read = results;
        return isAwaited;
    }

    synchronized boolean isRead() {
        return read != null;
    }

    private synchronized List<FetchPartitionData> results() {
        return read == null ? List.of() : read;
    }

    /**
     * Acquires records from the read results, then releases the fetch locks.
     *
     * @param minBytes nothing is acquired if fewer bytes were read and there is no error
     * @return the partitions that have acquired records or an error
     */
    Map<TopicIdPartition, PartitionData> acquire(int minBytes) {
        List<FetchPartitionData> results = results();
        try {
            boolean isEnough = results.stream().anyMatch(one -> one.error != Errors.NONE)
                    || results.stream()
                                    .mapToLong(one -> one.records.sizeInBytes())
                                    .sum()
                            >= minBytes;
            long room = wanted.maxRecords();
            for (int i = 0; isEnough && i < results.size() && room > 0; i++) {
                room -= acquire(locked.get(i), offsets.get(i), results.get(i), room);
            }
        } finally {
            unlock();
        }
        return taken;
    }

    /** Releases the fetch locks. */
    void unlock() {
        locked.forEach(SharePartition::releaseFetchLock);
    }

    private long acquire(SharePartition partition, long offset, FetchPartitionData result, long room) {
        TopicIdPartition key = partition.key().topicIdPartition();
        if (result.error == Errors.OFFSET_OUT_OF_RANGE) {
            return 0;
        }
        if (result.error != Errors.NONE) {
            if (result.error == Errors.NOT_LEADER_OR_FOLLOWER) {
                context.wakeups().later(() -> partition.close(result.error));
            }
            taken.put(key, failed(key, result.error));
            return 0;
        }
        try {
            return acquire(partition, offset, result, ReadBatches.of(result, room + EXTRA_OFFSETS), room);
        } catch (KafkaException damaged) {
            LOGGER.debug("record batches could not be parsed: {}", key, damaged);
            taken.put(key, failed(key, Errors.forException(damaged)));
            return 0;
        }
    }

    private long acquire(
            SharePartition partition, long offset, FetchPartitionData result, List<ReadBatch> batches, long room) {
        partition.logStartsAt(result.logStartOffset);
        if (batches.isEmpty()) {
            return 0;
        }
        hasScanned = true;
        AcquiredRanges acquired = partition.acquire(wanted, room, offset, batches);
        if (!acquired.isEmpty()) {
            TopicIdPartition key = partition.key().topicIdPartition();
            taken.put(
                    key,
                    new PartitionData()
                            .setPartitionIndex(key.partition())
                            .setRecords(ReadBatches.slice(result.records, batches, acquired))
                            .setAcquiredRecords(acquired.ranges()));
        }
        return acquired.count();
    }

    /** Whether the round scanned any batches. If none was deliverable, another round may find some that are. */
    boolean hasScanned() {
        return hasScanned;
    }

    /** A partition response without records. The error may be NONE. */
    static PartitionData failed(TopicIdPartition partition, Errors error) {
        return new PartitionData().setPartitionIndex(partition.partition()).setErrorCode(error.code());
    }
}
