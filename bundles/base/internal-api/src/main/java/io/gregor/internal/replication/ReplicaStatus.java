package io.gregor.internal.replication;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One replica of a partition. A value is empty if it is unknown. Immutable.
 *
 * @param directory the path of its log directory
 * @param bytes the size of its local segments
 * @param lag the leader's log end offset minus its own
 * @param outOfSync empty for a member of the ISR, unless the partition has no leader
 * @param problems what its broker reports about it
 */
public record ReplicaStatus(
        int brokerId,
        Optional<String> rack,
        Optional<String> directory,
        OptionalLong bytes,
        OptionalLong endOffset,
        OptionalLong lag,
        Optional<OutOfSync> outOfSync,
        List<ReplicaProblem> problems) {
    /**
     * For how long a replica has been out of sync, and why.
     *
     * @param durationMs the time since it left the ISR or was assigned
     * @param isLonger whether it was out of sync already when this broker started, so that the time is a lower bound
     */
    public record OutOfSync(long durationMs, boolean isLonger, LagCause cause) {}
}
