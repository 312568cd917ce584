import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/** Java's client for {@code .ci/relay}, which describes it. On the topic "transactions", it also aborts every tenth record. */
public final class Numbers {
    private Numbers() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        String topic = arguments[0];
        Properties settings = Utils.loadProps(System.getenv("JAVA_CLIENT"));
        settings.put("bootstrap.servers", System.getenv("BOOTSTRAP"));
        settings.put("client.id", topic);
        settings.put("group.id", topic);
        settings.put("auto.offset.reset", "earliest");
        settings.put("isolation.level", "read_committed");
        boolean isTransactional = topic.equals("transactions");
        if (isTransactional) {
            settings.put("transactional.id", topic);
        }
        new Thread(() -> read(settings, topic)).start();
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        if (isTransactional) {
            producer.initTransactions();
        }
        for (int number = 0; ; number++) {
            boolean aborts = isTransactional && number % 10 == 9;
            String key = aborts ? "aborted" : String.valueOf(number);
            if (isTransactional) {
                producer.beginTransaction();
            }
            try {
                producer.send(new ProducerRecord<>(topic, number % 4, key, System.getenv("VALUE")))
                        .get();
            } catch (ExecutionException e) {
                System.out.println("failed " + e.getCause());
                aborts = true;
            }
            if (isTransactional && aborts) {
                producer.abortTransaction();
            } else if (isTransactional) {
                producer.commitTransaction();
            }
            if (!aborts) {
                System.out.println("acked " + number + " " + System.currentTimeMillis());
            }
            Thread.sleep(100);
        }
    }

    private static void read(Properties settings, String topic) {
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic));
        while (true) {
            for (var one : consumer.poll(Duration.ofSeconds(1))) {
                System.out.println("read %s %d %d %d %s"
                        .formatted(one.key(), System.currentTimeMillis(), one.partition(), one.offset(), one.value()));
            }
        }
    }
}
