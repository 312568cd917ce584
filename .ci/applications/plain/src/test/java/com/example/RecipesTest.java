package com.example;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gregor.junit.Fault;
import io.gregor.junit.GregorCluster;
import io.gregor.junit.GregorClusterBuilder;
import io.gregor.junit.InjectedFault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RecipesTest {
    @RegisterExtension
    final GregorCluster kafka = GregorCluster.builder().brokers(3).topic("orders", 1).build();

    @Test
    void myConsumerIsIdempotent() {
        InjectedFault rebalance = kafka.inject(Fault.rebalance("billing").api("OffsetCommit").once());
        kafka.write("orders", "order-1");

        try (Billing billing = new Billing(kafka.clientConfig())) {
            await().untilAsserted(() -> kafka.group("billing").assertCaughtUp("orders"));
            assertEquals(List.of("order-1"), billing.invoices);
        }
        rebalance.assertHit();
    }

    @Test
    void myProducerSurvivesALeader() throws Exception {
        InjectedFault lost = kafka.inject(Fault.lostResponse().topic("orders").once());

        try (Shop shop = new Shop(kafka.clientConfig())) {
            shop.order("first");
            kafka.leaderOf("orders", 0).kill();
            shop.order("second");
        }
        await().untilAsserted(() -> kafka.topic("orders").assertValues("first", "second"));
        lost.assertHit();
    }

    @Test
    void myProducerLogsIn() throws Exception {
        GregorClusterBuilder secured = GregorCluster.builder().tls().users("shop").allow("shop", "topic:orders", "WRITE");

        try (GregorCluster other = secured.topic("orders", 1).build(); Shop shop = new Shop(other.clientConfig())) {
            shop.order("first");
            other.topic("orders").assertRecords(1);
        }
    }

    private static final class Shop implements AutoCloseable {
        private final KafkaProducer<String, String> producer;

        Shop(Map<String, Object> config) {
            config.put("enable.idempotence", true);
            producer = new KafkaProducer<>(config);
        }

        void order(String id) throws Exception {
            producer.send(new ProducerRecord<>("orders", id)).get();
        }

        @Override
        public void close() {
            producer.close();
        }
    }

    private static final class Billing implements AutoCloseable {
        final CopyOnWriteArrayList<String> invoices = new CopyOnWriteArrayList<>();

        private final CompletableFuture<Void> work;
        private volatile boolean isClosed;

        Billing(Map<String, Object> config) {
            config.putAll(Map.of("group.id", "billing", "enable.auto.commit", false));
            work = CompletableFuture.runAsync(() -> consume(config));
        }

        private void consume(Map<String, Object> config) {
            try (var consumer = new KafkaConsumer<String, String>(config)) {
                consumer.subscribe(List.of("orders"));
                while (!isClosed) {
                    var orders = consumer.poll(Duration.ofMillis(50));
                    orders.forEach(order -> invoices.addIfAbsent(order.value()));
                    if (!orders.isEmpty()) {
                        consumer.commitAsync();
                    }
                }
            }
        }

        @Override
        public void close() {
            isClosed = true;
            work.join();
        }
    }
}
