package io.gregor.testkit.replica;

import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** One broker's copies of partitions. Its {@code toString} names it in a failure. */
public interface Replica {
    /** The batches that hold an offset from {@code from} to before {@code to}, in their order. */
    Stream<Batch> batches(TopicPartition partition, long from, long to);
}
