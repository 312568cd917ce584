package io.gregor.shell.internal.watch;

import java.util.Objects;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.apache.kafka.common.requests.HeartbeatRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.LeaveGroupRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.jspecify.annotations.Nullable;

/**
 * What the request of a member tells about its group. Immutable.
 *
 * @param epoch the generation or the member's epoch, which each rebalance raises; less than 1 if the request has none
 * @param reason why it leaves, in the client's own words; else empty
 */
record GroupRequest(String group, int epoch, Step step, String reason) {
    private static final int NO_EPOCH = -1;

    /** What becomes of the sender's membership. */
    enum Step {
        JOINS,
        STAYS,
        LEAVES
    }

    /** Null for a request that names no group. */
    static @Nullable GroupRequest of(@Nullable AbstractRequest body) {
        if (body instanceof HeartbeatRequest beat) {
            return at(beat.data().groupId(), beat.data().generationId());
        } else if (body instanceof SyncGroupRequest sync) {
            return at(sync.data().groupId(), sync.data().generationId());
        } else if (body instanceof JoinGroupRequest join) {
            return new GroupRequest(
                    join.data().groupId(), NO_EPOCH, join.data().memberId().isEmpty() ? Step.JOINS : Step.STAYS, "");
        } else if (body instanceof LeaveGroupRequest leave) {
            String reason =
                    leave.members().isEmpty() ? null : leave.members().get(0).reason();
            return new GroupRequest(
                    leave.data().groupId(), NO_EPOCH, Step.LEAVES, Objects.requireNonNullElse(reason, ""));
        } else if (body instanceof ConsumerGroupHeartbeatRequest beat) {
            return ofHeartbeat(beat.data().groupId(), beat.data().memberEpoch());
        } else if (body instanceof StreamsGroupHeartbeatRequest beat) {
            return ofHeartbeat(beat.data().groupId(), beat.data().memberEpoch());
        } else if (body instanceof OffsetCommitRequest commit) {
            return at(commit.data().groupId(), NO_EPOCH);
        } else if (body instanceof TxnOffsetCommitRequest commit) {
            return at(commit.data().groupId(), NO_EPOCH);
        } else if (body instanceof ShareGroupHeartbeatRequest beat) {
            return at(beat.data().groupId(), NO_EPOCH); // its members read on while it rebalances
        } else if (body instanceof ShareFetchRequest fetch) {
            return at(Objects.requireNonNullElse(fetch.data().groupId(), ""), NO_EPOCH);
        }
        return null;
    }

    private static GroupRequest at(String group, int epoch) {
        return new GroupRequest(group, epoch, Step.STAYS, "");
    }

    private static GroupRequest ofHeartbeat(String group, int epoch) {
        return epoch > 0 ? at(group, epoch) : new GroupRequest(group, epoch, epoch == 0 ? Step.JOINS : Step.LEAVES, "");
    }

    boolean joinsOrLeaves() {
        return step != Step.STAYS;
    }
}
