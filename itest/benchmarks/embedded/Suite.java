import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the classes of one target, and prints the times of their events. Owned by the main thread. */
final class Suite {
    static final int CLASSES = 20;

    public static void main(String[] args) throws Throwable {
        var request = LauncherDiscoveryRequestBuilder.request();
        for (int number = 1; number <= CLASSES; number++) {
            request.selectors(DiscoverySelectors.selectClass(args[0] + number));
        }
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener);
        listener.getSummary().getFailures().forEach(failure -> failure.getException().printStackTrace());
        System.exit(listener.getSummary().getTestsSucceededCount() == CLASSES ? 0 : 1);
    }

    /** The offset and the count prove that nothing is left of the class before. A consumer's close waits for its fetch. */
    static void sendAndReceive(String servers) throws Exception {
        print("begun");
        Map<String, Object> config = Map.of(
                "bootstrap.servers", servers, "group.id", "billing", "auto.offset.reset", "earliest", "fetch.max.wait.ms", 10);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            assertEquals(0, producer.send(new ProducerRecord<>("orders", "order")).get().offset());
            print("stored");
        }
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            assertEquals(1, consumer.poll(Duration.ofMinutes(1)).count());
        }
        print("ended");
    }

    private static void print(String event) {
        System.out.println(event + "=" + System.currentTimeMillis());
    }
}
