package io.gregor.internal.resident.share;

import java.util.List;
import org.apache.kafka.server.share.ShareGroupListener;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.fetch.RecordState;
import org.apache.kafka.server.share.persister.PersisterStateBatch;
import org.apache.kafka.server.share.session.ShareSessionCache;

/** The share sessions and share partitions of a broker (KIP-932). Immutable; the sessions are not. */
public record ShareState(ShareSessionCache sessions, List<Partition> partitions) {

    /** Listens to sessions that have no owner. The successor releases the records of the members that are gone. */
    public static final ShareGroupListener NO_OWNER = new ShareGroupListener() {
        @Override
        public void onMemberLeave(String groupId, String memberId) {}

        @Override
        public void onGroupEmpty(String groupId) {}
    };

    /**
     * One group's state of one partition. It is void in another leader epoch or state epoch.
     *
     * @param loadedInEpoch the leader epoch that its writes carry, so that they are fenced if another broker has led since
     * @param unwritten the changes that the share coordinator may lack, oldest first; the window has them already
     * @param deadLetters those that the dead-letter topic may lack
     */
    public record Partition(
            SharePartitionKey key,
            int leaderEpoch,
            int loadedInEpoch,
            int stateEpoch,
            Window window,
            List<List<PersisterStateBatch>> unwritten,
            List<DeadLetters> deadLetters) {}

    /**
     * The records in flight. An offset up to {@code endOffset} that has no range is finished.
     *
     * @param floor the log start offset, or the initial start offset if that is higher
     * @param isStartOffsetSent whether the share coordinator has the current start offset
     * @param hasPersistedStartOffset whether it has any
     */
    public record Window(
            long floor,
            long endOffset,
            boolean isStartOffsetSent,
            boolean hasPersistedStartOffset,
            List<Range> ranges) {}

    /** Consecutive offsets in one state. Only acquired ones have a {@code member} and a {@code lockLeftMs}. */
    public record Range(long first, long last, RecordState state, int deliveryCount, String member, long lockLeftMs) {}

    /** Offsets for the dead-letter topic, which a member has rejected or which were delivered too often. */
    public record DeadLetters(long first, long last, short deliveryCount, boolean isRejected) {}
}
