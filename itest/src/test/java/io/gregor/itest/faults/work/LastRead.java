package io.gregor.itest.faults.work;

import io.gregor.itest.faults.Testbed;
import io.gregor.testkit.history.Sighting;
import io.gregor.testkit.history.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Owned by the main thread. Reads partitions of the healed cluster from the start, for the verdict. */
record LastRead(Testbed testbed, Verdict verdict) {
    private static final long PROGRESS_MS = 30_000;

    /** Throws a {@link KafkaException} if it cannot reach the end. */
    void read(List<TopicPartition> partitions) {
        partitions.forEach(verdict::seal);
        try (var all = open(IsolationLevel.READ_UNCOMMITTED, partitions);
                var committed = open(IsolationLevel.READ_COMMITTED, partitions)) {
            Map<TopicPartition, Long> ends = all.endOffsets(partitions);
            read(all, ends, verdict::stored, "read_uncommitted");
            read(committed, ends, verdict::visible, "read_committed, which a hanging transaction blocks,");
        }
    }

    private void read(
            KafkaConsumer<String, String> consumer,
            Map<TopicPartition, Long> ends,
            Consumer<Sighting> check,
            String name) {
        Map<TopicPartition, Long> positions = Map.of();
        long movedMs = Work.nowMs();
        long shownMs = movedMs;
        while (ends.keySet().stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
            consumer.poll(Duration.ofMillis(200)).forEach(record -> check.accept(Topics.sighting(record)));
            Map<TopicPartition, Long> before = positions;
            positions = ends.keySet().stream().collect(Collectors.toMap(one -> one, consumer::position));
            long nowMs = Work.nowMs();
            if (!positions.equals(before)) {
                movedMs = nowMs;
            } else if (nowMs - movedMs > Patience.LIMIT.toMillis()) {
                throw new KafkaException(
                        "%s stays at offsets=%s below highWatermarks=%s".formatted(name, positions, ends));
            }
            if (nowMs - shownMs > PROGRESS_MS) {
                shownMs = nowMs;
                testbed.timeline().note("last read", "at %s of %s".formatted(positions, ends));
            }
        }
    }

    private KafkaConsumer<String, String> open(IsolationLevel isolation, List<TopicPartition> partitions) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                testbed.bootstrap(),
                "isolation.level",
                isolation.toString(),
                "auto.offset.reset",
                "none",
                "fetch.max.wait.ms",
                100,
                "max.poll.records",
                JavaClient.MAX_POLL_RECORDS);
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        return consumer;
    }
}
