package io.gregor.replication.internal.damage;

import java.io.IOException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** What the healer asks of the other brokers of a partition. Each call blocks. Owned by the healer thread. */
public interface OtherReplicas {
    /**
     * Reads a replica, leader or follower, from the batch with this offset on and at most up to its high watermark.
     *
     * @return unchecked bytes; the last batch can be incomplete
     * @throws IOException with the reason as a clause about that broker
     */
    MemoryRecords read(int brokerId, TopicIdPartition partition, long offset) throws IOException;

    /** Whether that broker says that it is healing its replica. False if it does not respond. */
    boolean isHealing(int brokerId, TopicIdPartition partition);

    /** Closes the connections until the next read. */
    void disconnect();
}
