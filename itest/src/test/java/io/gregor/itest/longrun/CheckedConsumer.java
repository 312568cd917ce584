package io.gregor.itest.longrun;

import io.gregor.testkit.history.Sighting;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Owned by its client thread; any thread may call {@link #hasReached}. Reads all partitions from the beginning and
 * passes each record to a check. It never resets its position, so a truncation below it fails the run.
 */
final class CheckedConsumer {
    private final CheckedLoad load;
    private final Consumer<Sighting> check;
    private final Map<String, Object> settings;
    private final Map<TopicPartition, Long> positions = new ConcurrentHashMap<>();

    CheckedConsumer(String name, CheckedLoad load, IsolationLevel isolation, Consumer<Sighting> check) {
        this.load = load;
        this.check = check;
        settings = load.settings(name);
        settings.putAll(Map.of("group.id", name, "isolation.level", isolation.toString(), "auto.offset.reset", "none"));
    }

    /** Reads until the load is closed. */
    void read() {
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(CheckedLoad.PARTITIONS);
            CheckedLoad.PARTITIONS.forEach(partition -> consumer.seek(partition, 0));
            while (!load.isClosed()) {
                var records = consumer.poll(Duration.ofMillis(500));
                records.forEach(record -> check.accept(new Sighting(
                        CheckedLoad.PARTITIONS.get(record.partition()),
                        record.offset(),
                        Integer.parseInt(record.value()))));
                records.nextOffsets().forEach((partition, next) -> positions.put(partition, next.offset()));
            }
        }
    }

    boolean hasReached(Map<TopicPartition, Long> offsets) {
        return CheckedLoad.PARTITIONS.stream()
                .allMatch(partition -> positions.getOrDefault(partition, 0L) >= offsets.get(partition));
    }
}
