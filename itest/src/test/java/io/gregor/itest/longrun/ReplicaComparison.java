package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Owned by the test thread. Compares the batches of all replicas, each time from where it stopped before. */
public final class ReplicaComparison {
    /** The checksum covers all of a batch that follows the leader epoch. */
    public record Batch(long baseOffset, long nextOffset, int leaderEpoch, long checksum) {}

    public interface Replica {
        /** Returns at least one batch, from this offset on. */
        List<Batch> read(TopicPartition partition, long offset);
    }

    private final List<? extends Replica> replicas;
    private final Map<TopicPartition, Long> compared = new HashMap<>();

    public ReplicaComparison(List<? extends Replica> replicas) {
        this.replicas = replicas;
    }

    /** Returns how many batches it compared. */
    public int assertSameUpTo(Map<TopicPartition, Long> highWatermarks) {
        return highWatermarks.entrySet().stream()
                .mapToInt(end -> assertSameUpTo(end.getKey(), end.getValue()))
                .sum();
    }

    private int assertSameUpTo(TopicPartition partition, long highWatermark) {
        long from = compared.getOrDefault(partition, 0L);
        assertThat(highWatermark)
                .as("high watermark of partition=%s", partition)
                .isGreaterThanOrEqualTo(from);
        List<Batch> expected = read(replicas.get(0), partition, from, highWatermark);
        for (Replica replica : replicas.subList(1, replicas.size())) {
            List<Batch> actual = read(replica, partition, from, highWatermark);
            int index = Arrays.mismatch(expected.toArray(), actual.toArray());
            if (index >= 0) {
                throw new AssertionError("replicas differ: partition=%s, %s has %s, %s has %s"
                        .formatted(partition, replicas.get(0), expected.get(index), replica, actual.get(index)));
            }
        }
        compared.put(partition, highWatermark);
        return expected.size();
    }

    private static List<Batch> read(Replica replica, TopicPartition partition, long from, long to) {
        List<Batch> batches = new ArrayList<>();
        long next = from;
        while (next < to) {
            for (Batch batch : replica.read(partition, next)) {
                if (next < to) {
                    batches.add(batch);
                    next = batch.nextOffset();
                }
            }
        }
        return batches;
    }
}
