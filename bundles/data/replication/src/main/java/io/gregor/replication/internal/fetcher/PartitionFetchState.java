package io.gregor.replication.internal.fetcher;

import io.gregor.replication.internal.fetcher.FetchStatus.Condition;
import io.gregor.replication.internal.partition.FollowerLog;
import io.gregor.replication.internal.partition.FollowerLog.Position;
import io.gregor.replication.internal.partition.Partition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/** One partition in one fetcher, for one leader epoch. Owned by the fetcher thread; any thread may read the status. */
public final class PartitionFetchState {
    private final FollowerLog log;
    private final int leaderId;
    private final Backoff backoff;
    private @Nullable Position position;
    private volatile long lag = -1;
    private volatile Period period;

    private record Period(Condition condition, long sinceMs, String reason) {}

    /** Takes the permission to write the partition's log from whoever had it. */
    public PartitionFetchState(Partition partition, FetcherConfig config) {
        this.log = FollowerLog.grant(partition);
        this.leaderId = partition.leadership().leaderId();
        this.backoff = new Backoff(config.backoffMs());
        this.period = new Period(Condition.FETCHING, partition.broker().time().milliseconds(), "");
    }

    FollowerLog log() {
        return log;
    }

    Partition partition() {
        return log.partition();
    }

    TopicPartition topicPartition() {
        return log.partition().topicPartition();
    }

    Backoff backoff() {
        return backoff;
    }

    /** Where the next fetch begins. The first call reads the log, which the previous fetcher can no longer write. */
    Position position() {
        if (position == null) {
            log.prepare();
            position = log.position();
        }
        return position;
    }

    /** Reads the position from the log again. Returns whether it has changed. */
    boolean refresh() {
        Position before = position();
        position = log.position();
        return !position.equals(before);
    }

    /** Whether retention has deleted records since the position was read. */
    boolean hasStaleStartOffset() {
        UnifiedLog now = partition().log();
        return position != null && now != null && now.logStartOffset() != position.startOffset();
    }

    long lag() {
        return lag;
    }

    void setLag(long records) {
        lag = records;
    }

    Condition condition() {
        return period.condition();
    }

    void enter(Condition condition, String reason) {
        Period before = period;
        if (before.condition() != condition) {
            period = new Period(condition, partition().broker().time().milliseconds(), reason);
        } else if (!before.reason().equals(reason)) {
            period = new Period(condition, before.sinceMs(), reason);
        }
    }

    public FetchStatus status() {
        Period now = period;
        return new FetchStatus(leaderId, now.condition(), now.sinceMs(), lag, now.reason());
    }

    @Override
    public String toString() {
        return "partition=" + topicPartition() + " leaderEpoch=" + log.leaderEpoch()
                + (position == null ? "" : " offset=" + position.endOffset());
    }
}
