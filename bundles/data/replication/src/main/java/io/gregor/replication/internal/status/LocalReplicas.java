package io.gregor.replication.internal.status;

import io.gregor.replication.internal.fetcher.FetchStatus;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** What this broker knows as a leader and as a follower. Shared: any thread. */
interface LocalReplicas {
    /**
     * A follower as its leader sees it. A time is not positive if the event has not occurred.
     *
     * @param endOffset the offset of its last fetch; negative before the first
     */
    record Follower(long endOffset, long lastFetchMs, long lastThrottledMs) {}

    /** Empty unless this broker leads the partition. */
    Optional<Follower> follower(TopicPartition partition, int brokerId);

    /** Empty unless this broker follows the partition. */
    Optional<FetchStatus> fetcher(TopicPartition partition);
}
