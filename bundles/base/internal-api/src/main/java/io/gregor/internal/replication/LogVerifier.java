package io.gregor.internal.replication;

import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Checks every batch of this broker's logs. A service of the replication bundle. Shared: any thread that may block. */
public interface LogVerifier {
    /**
     * The result for one log.
     *
     * @param bytes how much was read
     * @param damagedOffsets the first offset of each damaged range
     * @param failure why the log was not read to its end; empty if it was
     * @param loss what shows that the log lacks records; empty if nothing does
     * @param hasOtherReplica whether there is a replica to heal from
     */
    record Verified(
            TopicPartition partition,
            long bytes,
            List<Long> damagedOffsets,
            String failure,
            String loss,
            boolean hasOtherReplica) {}

    /**
     * Reads the local segments of these partitions, and returns when all are read. Damage that it finds is reported and
     * healed like any other. The reading continues after an interrupt.
     *
     * @return ordered by topic and partition; empty if this broker has none of the partitions online
     */
    List<Verified> verify(Predicate<TopicPartition> partitions) throws InterruptedException;
}
