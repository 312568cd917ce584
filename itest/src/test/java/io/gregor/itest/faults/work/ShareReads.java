package io.gregor.itest.faults.work;

import io.gregor.testkit.history.Reader;
import io.gregor.testkit.history.ShareDeliveries;
import io.gregor.testkit.history.Sighting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Owned by its own thread. Reads in a share group. It releases one first delivery in fifty, which must then come again,
 * and accepts all others.
 */
final class ShareReads extends Worker {
    /** The client discards a response that comes after the request timeout. */
    private static final long LONGEST_FETCH_MS = JavaClient.REQUEST_TIMEOUT_MS + 1_000;

    private final List<ShareDeliveries> partitions;
    private final Reader reader;

    ShareReads(Work work, List<ShareDeliveries> partitions, int number) {
        super(Client.Library.JAVA.name(Topics.SHARE_GROUP + "-" + number), work);
        this.partitions = partitions;
        reader = work.history().reader(name, Topics.SHARE_GROUP, IsolationLevel.READ_COMMITTED);
    }

    @Override
    void session() {
        Map<String, Object> settings = JavaClient.settings(name, work);
        settings.put("group.id", Topics.SHARE_GROUP);
        settings.put("share.acknowledgement.mode", "explicit");
        settings.put("max.poll.records", JavaClient.MAX_POLL_RECORDS);
        long fetchedAfterMs = Work.nowMs();
        var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        try {
            consumer.subscribe(List.of(Topics.SUBSCRIPTION));
            int count = 0;
            // The limit of record locks keeps a poll small, so a member that is behind makes no pause.
            while (pause(count < 500 ? 500 : 0)) {
                long pollMs = Work.nowMs();
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
                count = records.count();
                work.meter().read(count);
                if (count > 0) {
                    acknowledge(consumer, records, fetchedAfterMs);
                }
                if (count < JavaClient.MAX_POLL_RECORDS) {
                    fetchedAfterMs = Math.max(fetchedAfterMs, pollMs - LONGEST_FETCH_MS);
                }
            }
        } finally {
            consumer.close(Duration.ofSeconds(2));
        }
    }

    private void acknowledge(
            KafkaShareConsumer<String, String> consumer, ConsumerRecords<String, String> records, long fetchedAfterMs) {
        Map<Integer, List<Runnable>> whenConfirmed = new HashMap<>();
        for (ConsumerRecord<String, String> record : records) {
            Sighting seen = Topics.sighting(record);
            int deliveryCount = record.deliveryCount().orElseThrow();
            ShareDeliveries deliveries = partitions.get(record.partition());
            List<Runnable> steps = whenConfirmed.computeIfAbsent(record.partition(), any -> new ArrayList<>());
            steps.add(deliveries.delivered(seen, deliveryCount, fetchedAfterMs));
            if (deliveryCount == 1 && random.nextInt(50) == 0) {
                consumer.acknowledge(record, AcknowledgeType.RELEASE);
            } else {
                reader.delivered(seen);
                consumer.acknowledge(record, AcknowledgeType.ACCEPT);
                steps.add(() -> deliveries.accepted(seen.offset(), Work.nowMs()));
            }
        }
        consumer.commitSync(Duration.ofSeconds(10))
                .forEach((partition, error) -> error.ifPresentOrElse(this::failed, () -> {
                    whenConfirmed.getOrDefault(partition.partition(), List.of()).forEach(Runnable::run);
                    succeeded();
                }));
    }
}
