package io.gregor.itest.longrun;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.itest.Background;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;

/**
 * Writes good records, records that break a contract and records that break a guard rail to each partition, and reads
 * them through a mask. Shared: the clients have a thread of their own.
 */
final class GuardedLoad implements AutoCloseable {
    /** The commands that set the rules which this load checks. */
    static final List<String> RULES = List.of(
            "contract:set orders --rule 'value.n >= 0' --mode reject",
            "transform:set orders cards --mask card",
            "guardrail:set durable acks-all --topic orders --mode refuse");

    private final AtomicInteger rounds = new AtomicInteger();
    private final CompletableFuture<Void> clients;
    private volatile boolean isOver;

    GuardedLoad(Cluster cluster, List<TopicPartition> orders) {
        clients = Background.run(() -> run(cluster, orders));
    }

    /** Returns the number of rounds so far, or throws what the clients have found. */
    int awaitProgress() {
        int before = rounds.get();
        soon().until(() -> rounds.get() > before + 2 || clients.isDone());
        clients.getNow(null);
        return rounds.get();
    }

    private void run(Cluster cluster, List<TopicPartition> orders) {
        try (var sound = cluster.clients().producer();
                var bad = cluster.clients().producer("enable.idempotence=false");
                var careless = cluster.clients().producer("enable.idempotence=false", "acks=1");
                var consumer = cluster.clients().consumer("fetch.max.wait.ms=20")) {
            consumer.assign(orders);
            consumer.seekToBeginning(orders);
            for (; !isOver; rounds.incrementAndGet()) {
                var broken = send(bad, orders, -1);
                var unsafe = send(careless, orders, Integer.MAX_VALUE);
                send(sound, orders, rounds.get()).forEach(Waits::get);
                broken.forEach(one -> assertThatThrownBy(one::get).hasCauseInstanceOf(InvalidRecordException.class));
                unsafe.forEach(one -> assertThatThrownBy(one::get).hasCauseInstanceOf(PolicyViolationException.class));
                List<String> values = new ArrayList<>();
                soon().until(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                    return values.size() >= orders.size();
                });
                assertThat(values).hasSameSizeAs(orders).allSatisfy(value -> assertThat(value)
                        .startsWith("{\"n\":" + rounds + ",")
                        .doesNotContain("secret"));
            }
        }
    }

    private static List<Future<RecordMetadata>> send(
            KafkaProducer<String, String> producer, List<TopicPartition> orders, int n) {
        String value = "{\"n\":" + n + ",\"card\":\"secret\"}";
        return orders.stream()
                .map(one -> producer.send(new ProducerRecord<>(one.topic(), one.partition(), null, value)))
                .toList();
    }

    @Override
    public void close() {
        isOver = true;
        Waits.get(clients);
    }
}
