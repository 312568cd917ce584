package io.gregor.share.internal;

import com.yammer.metrics.core.Meter;
import io.gregor.internal.resident.share.ShareState;
import io.gregor.internal.share.SharePartitions;
import io.gregor.internal.share.SharePartitions.SessionUpdate;
import io.gregor.internal.share.SharePartitions.ShareFetchParams;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.server.share.ShareGroupListener;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.acknowledge.ShareAcknowledgementBatch;
import org.apache.kafka.server.share.context.ShareFetchContext;
import org.apache.kafka.server.share.fetch.PartitionRotateStrategy;
import org.apache.kafka.server.share.fetch.PartitionRotateStrategy.PartitionRotateMetadata;
import org.apache.kafka.server.share.fetch.RecordState;
import org.apache.kafka.server.share.session.ShareSessionKey;
import org.apache.kafka.storage.log.metrics.BrokerTopicMetrics;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.jspecify.annotations.Nullable;

/**
 * The share partitions of this broker. Loads each one on its first fetch. Removes it when this broker stops leading the
 * partition, or the group has no members on this broker. Shared: any thread.
 */
public final class SharePartitionManager implements SharePartitions, ShareGroupListener {
    private static final PartitionRotateStrategy ROTATION =
            PartitionRotateStrategy.type(PartitionRotateStrategy.StrategyType.ROUND_ROBIN);

    private final Map<SharePartitionKey, SharePartition> partitions = new ConcurrentHashMap<>();
    private final ShareContext context;
    private final ShareSessions sessions;
    private final ShareFetchPurgatory purgatory;

    SharePartitionManager(ShareContext context, ShareSessions sessions, ShareFetchPurgatory purgatory) {
        this.context = context;
        this.sessions = sessions;
        this.purgatory = purgatory;
    }

    @Override
    public ShareFetchContext session(SessionUpdate step) {
        return sessions.step(step);
    }

    @Override
    public void acknowledging(ShareSessionKey member, int epoch) {
        sessions.acknowledging(member, epoch);
    }

    @Override
    public void closeSession(ShareSessionKey member) {
        onMemberLeave(member.groupId(), member.memberId());
    }

    @Override
    public void giveBack(ShareSessionKey member, TopicIdPartition partition, long first, long last) {
        SharePartition found = partitions.get(new SharePartitionKey(member.groupId(), partition));
        if (found != null && found.apply(inFlight -> inFlight.giveBack(member.memberId(), first, last)) != null) {
            found.writeAndWake();
        }
    }

    @Override
    public @Nullable Runnable fetch(
            ShareFetchParams wanted,
            List<TopicIdPartition> requested,
            Consumer<Map<TopicIdPartition, PartitionData>> done) {
        if (requested.isEmpty()) {
            done.accept(Map.of());
            return null;
        }
        count(requested, BrokerTopicMetrics::totalShareFetchRequestRate);
        List<SharePartition> found = new ArrayList<>(requested.size());
        for (TopicIdPartition one : ROTATION.rotate(requested, new PartitionRotateMetadata(wanted.sessionEpoch()))) {
            found.add(open(new SharePartitionKey(wanted.member().groupId(), one)));
        }
        return purgatory.fetch(context, wanted, found, fetched -> {
            count(failed(fetched), BrokerTopicMetrics::failedShareFetchRequestRate);
            done.accept(fetched);
        });
    }

    private static List<TopicIdPartition> failed(Map<TopicIdPartition, PartitionData> fetched) {
        return fetched.entrySet().stream()
                .filter(one -> one.getValue().errorCode() != Errors.NONE.code())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Marks the topic's meter and the all-topics meter, once for each topic of a request. */
    private void count(Collection<TopicIdPartition> partitions, Function<BrokerTopicMetrics, Meter> meter) {
        if (partitions.isEmpty()) {
            return;
        }
        BrokerTopicStats stats = context.replicas().topicStats();
        Set<String> counted = new HashSet<>();
        for (TopicIdPartition partition : partitions) {
            if (counted.add(partition.topic())) {
                meter.apply(stats.topicStats(partition.topic())).mark();
                meter.apply(stats.allTopicsStats()).mark();
            }
        }
    }

    private SharePartition open(SharePartitionKey key) {
        SharePartition open = partitions.get(key);
        if (open == null) {
            open = partitions.computeIfAbsent(key, this::create);
        }
        open.load();
        return open;
    }

    private SharePartition create(SharePartitionKey key) {
        int leaderEpoch = context.replicas()
                .leader(key.topicIdPartition().topicPartition())
                .leaderEpoch();
        return new SharePartition(key, context, leaderEpoch, ended -> partitions.remove(key, ended));
    }

    @Override
    public CompletableFuture<Map<TopicIdPartition, ApiError>> acknowledge(
            ShareSessionKey member, Map<TopicIdPartition, List<ShareAcknowledgementBatch>> batches) {
        count(batches.keySet(), BrokerTopicMetrics::totalShareAcknowledgementRequestRate);
        Map<TopicIdPartition, CompletableFuture<ApiError>> pending = new LinkedHashMap<>();
        batches.forEach((partition, acknowledged) -> pending.put(
                partition,
                acknowledge(member, partition, acknowledged)
                        .handle((done, fault) -> fault == null ? ApiError.NONE : ApiError.fromThrowable(fault))));
        context.wakeups().run();
        return CompletableFuture.allOf(pending.values().toArray(CompletableFuture[]::new))
                .thenApply(all -> {
                    Map<TopicIdPartition, ApiError> errors = new LinkedHashMap<>();
                    List<TopicIdPartition> refused = new ArrayList<>();
                    pending.forEach((partition, error) -> {
                        ApiError outcome = error.join();
                        errors.put(partition, outcome);
                        if (outcome.isFailure()) {
                            refused.add(partition);
                        }
                    });
                    count(refused, BrokerTopicMetrics::failedShareAcknowledgementRequestRate);
                    return errors;
                });
    }

    private CompletableFuture<Void> acknowledge(
            ShareSessionKey member, TopicIdPartition partition, List<ShareAcknowledgementBatch> batches) {
        SharePartition found = partitions.get(new SharePartitionKey(member.groupId(), partition));
        if (found == null) {
            return CompletableFuture.failedFuture(Errors.UNKNOWN_TOPIC_OR_PARTITION.exception());
        }
        for (ShareAcknowledgementBatch batch : batches) {
            Acknowledgements.byType(batch, (first, last, type) -> {
                if (type != RecordsInFlight.GAP) {
                    context.metrics().recordAcknowledgement(type, last - first + 1);
                }
            });
        }
        return found.acknowledge(member.memberId(), batches);
    }

    @Override
    public CompletableFuture<Void> delay(long delayMs) {
        return purgatory.delay(delayMs);
    }

    @Override
    public int lockDurationMs(String groupId) {
        return context.settings().lockDurationMs(groupId);
    }

    @Override
    public boolean isRenewable(String groupId) {
        return context.settings().isRenewable(groupId);
    }

    /**
     * Closes a member's session and releases its records. Closes the session first, so that the member cannot acquire
     * more records afterwards.
     */
    @Override
    public void onMemberLeave(String groupId, String memberId) {
        sessions.close(new ShareSessionKey(groupId, memberId));
        for (SharePartition partition : partitions.values()) {
            if (partition.key().groupId().equals(groupId)) {
                partition.release(memberId);
            }
        }
    }

    /** Unloads the share partitions of a group that has no members left on this broker. */
    @Override
    public void onGroupEmpty(String groupId) {
        for (SharePartition partition : partitions.values()) {
            if (partition.key().groupId().equals(groupId)) {
                partition.abandon();
            }
        }
    }

    /** Closes all sessions and share partitions, because share groups were disabled. */
    void turnOff() {
        sessions.closeAll();
        close();
    }

    /** Continues a predecessor's share partitions, and catches up with the sessions that have ended since. */
    void inherit(List<ShareState.Partition> left) {
        for (ShareState.Partition one : left) {
            SharePartitionKey key = one.key();
            SharePartition partition =
                    new SharePartition(key, context, one.loadedInEpoch(), ended -> partitions.remove(key, ended));
            partitions.put(key, partition);
            partition.inherit(one);
            one.window().ranges().stream()
                    .filter(range -> range.state() == RecordState.ACQUIRED)
                    .map(ShareState.Range::member)
                    .distinct()
                    .filter(member -> !sessions.isOpen(new ShareSessionKey(key.groupId(), member)))
                    .forEach(partition::release);
            if (!sessions.hasMembers(key.groupId())) {
                partition.abandon();
            }
        }
    }

    /** Closes all share partitions, and returns the state of the loaded ones. */
    List<ShareState.Partition> handOver() {
        List<ShareState.Partition> left = new ArrayList<>();
        for (SharePartition partition : partitions.values()) {
            ShareState.Partition one = partition.handOver();
            if (one != null) {
                left.add(one);
            }
        }
        return List.copyOf(left);
    }

    /** Closes all share partitions. */
    void close() {
        partitions.values().forEach(partition -> partition.close(Errors.NOT_LEADER_OR_FOLLOWER));
    }
}
