package io.gregor.metadata.internal.mistake;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.BeginQuorumEpochResponseData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.LeaderAndEpoch;

/**
 * A leader that a message of Raft names, and that differs from the leader which this node knows for the same epoch. One quorum never has
 * two such leaders, so the message comes from another quorum. Raft would end the node over that message. Immutable.
 */
public record RivalLeader(int id, int epoch) {
    /** Returns the rival that a request or a response names. */
    public static Optional<RivalLeader> in(ApiMessage message, LeaderAndEpoch known) {
        return named(message)
                .filter(named -> named.id() >= 0 && named.epoch() == known.epoch())
                .filter(named -> known.leaderId().isPresent() && !known.isLeader(named.id()))
                .findFirst();
    }

    private static Stream<RivalLeader> named(ApiMessage message) {
        return switch (message) {
            case BeginQuorumEpochRequestData begin ->
                begin.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(one -> new RivalLeader(one.leaderId(), one.leaderEpoch()));
            case BeginQuorumEpochResponseData begin ->
                begin.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(one -> new RivalLeader(one.leaderId(), one.leaderEpoch()));
            case EndQuorumEpochRequestData end ->
                end.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(one -> new RivalLeader(one.leaderId(), one.leaderEpoch()));
            case EndQuorumEpochResponseData end ->
                end.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(one -> new RivalLeader(one.leaderId(), one.leaderEpoch()));
            case VoteResponseData vote ->
                vote.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(one -> new RivalLeader(one.leaderId(), one.leaderEpoch()));
            case FetchResponseData fetch ->
                fetch.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(FetchResponseData.PartitionData::currentLeader)
                        .map(one -> new RivalLeader(one.leaderId(), one.leaderEpoch()));
            default -> Stream.empty();
        };
    }
}
