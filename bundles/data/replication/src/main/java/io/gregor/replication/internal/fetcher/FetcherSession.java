package io.gregor.replication.internal.fetcher;

import io.gregor.replication.internal.partition.FollowerLog.Position;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of an incremental fetch session (KIP-227). The fetcher reports what has changed, so a request
 * costs nothing for idle partitions. Kafka's {@code FetchSessionHandler} compares all of them for each request. Owned
 * by one fetcher thread.
 */
final class FetcherSession {
    private final int partitionMaxBytes;

    /** The partition that moved last comes last, so that full responses starve none when there is no session. */
    private final Map<Key, Member> members = new LinkedHashMap<>();

    private final Set<Key> changed = new LinkedHashSet<>();
    private FetchMetadata next = FetchMetadata.INITIAL;

    private record Key(Uuid topicId, int partition) {
        Key(PartitionFetchState state) {
            this(state.partition().topicId(), state.topicPartition().partition());
        }
    }

    private record Member(PartitionFetchState state, Position position) {}

    FetcherSession(int partitionMaxBytes) {
        this.partitionMaxBytes = partitionMaxBytes;
    }

    /** Adds a partition, or updates its position. */
    void put(PartitionFetchState state) {
        Key key = new Key(state);
        Member member = new Member(state, state.position());
        if (!member.equals(members.get(key))) {
            members.remove(key);
            members.put(key, member);
            changed.add(key);
        }
    }

    void remove(PartitionFetchState state) {
        Key key = new Key(state);
        Member member = members.get(key);
        if (member != null && member.state() == state) {
            members.remove(key);
            changed.add(key);
        }
    }

    @Nullable
    PartitionFetchState find(Uuid topicId, int partition) {
        Member member = members.get(new Key(topicId, partition));
        return member == null ? null : member.state();
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    /**
     * Makes the next request a full one. A leader does not repeat a high watermark within a session, so this must
     * follow each response whose high watermark the follower did not take.
     */
    void restart() {
        next = next.nextCloseExistingAttemptNew();
    }

    /** A request with the session's id and epoch, and the partitions that the leader must learn about. */
    FetchRequestData nextRequest() {
        FetchRequestData request =
                new FetchRequestData().setSessionId(next.sessionId()).setSessionEpoch(next.epoch());
        FetchTopic topic = null;
        for (Key key : next.isFull() ? members.keySet() : changed) {
            Member member = members.get(key);
            if (member == null) {
                request.forgottenTopicsData()
                        .add(new ForgottenTopic().setTopicId(key.topicId()).setPartitions(List.of(key.partition())));
                continue;
            }
            if (topic == null || !topic.topicId().equals(key.topicId())) {
                topic = new FetchTopic().setTopicId(key.topicId());
                request.topics().add(topic);
            }
            topic.partitions()
                    .add(new FetchPartition()
                            .setPartition(key.partition())
                            .setCurrentLeaderEpoch(member.state().log().leaderEpoch())
                            .setFetchOffset(member.position().endOffset())
                            .setLastFetchedEpoch(member.position().lastEpoch())
                            .setLogStartOffset(member.position().startOffset())
                            .setPartitionMaxBytes(partitionMaxBytes));
        }
        changed.clear();
        return request;
    }

    /** Advances the session. Throws the response's error, unless a new session mends it. */
    void handle(FetchResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.FETCH_SESSION_ID_NOT_FOUND) {
            next = FetchMetadata.INITIAL;
        } else if (error == Errors.INVALID_FETCH_SESSION_EPOCH) {
            restart();
        } else if (error != Errors.NONE) {
            throw error.exception();
        } else if (response.sessionId() == FetchMetadata.INVALID_SESSION_ID) {
            next = FetchMetadata.INITIAL;
        } else {
            next = next.isFull() ? FetchMetadata.newIncremental(response.sessionId()) : next.nextIncremental();
        }
    }
}
