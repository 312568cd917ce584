import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes in transactions, reads with groups of three kinds and causes errors, until it is stopped. Prints "running" when
 * every group has read a record. The argument is the bootstrap address.
 */
public final class Traffic {
    private static final String TOPIC = "orders";
    private static final Duration POLL = Duration.ofMillis(300);

    public static void main(String[] arguments) throws Exception {
        Map<String, Object> common = Map.of(
                "bootstrap.servers", arguments[0],
                "default.api.timeout.ms", 300_000,
                "key.serializer", StringSerializer.class,
                "value.serializer", StringSerializer.class,
                "key.deserializer", StringDeserializer.class,
                "value.deserializer", StringDeserializer.class);
        Admin admin = Admin.create(common);
        admin.createTopics(List.of(new NewTopic(TOPIC, 3, (short) 1))).all().get();
        var producer = new KafkaProducer<String, String>(with(common, Map.of("transactional.id", "writer")));
        var classic = new KafkaConsumer<>(with(common, Map.of("group.id", "\"odd\" \\ \n\r\0 \u00fc")));
        var modern = new KafkaConsumer<>(with(common, Map.of("group.id", "modern", "group.protocol", "consumer")));
        var share = new KafkaShareConsumer<>(with(common, Map.of("group.id", "share")));
        producer.initTransactions();
        classic.subscribe(List.of(TOPIC));
        modern.subscribe(List.of(TOPIC));
        share.subscribe(List.of(TOPIC));
        int[] read = new int[3];
        boolean isRunning = false;
        for (int round = 0; ; round++) {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, round % 3, "key", "value")).get();
            if (round % 5 == 4) {
                producer.abortTransaction();
            } else {
                producer.commitTransaction();
            }
            admin.describeTopics(List.of("missing"));
            read[0] += classic.poll(POLL).count();
            read[1] += modern.poll(POLL).count();
            read[2] += share.poll(POLL).count();
            if (!isRunning && read[0] > 0 && read[1] > 0 && read[2] > 0) {
                classic.commitSync();
                modern.commitSync();
                System.out.println("running");
                isRunning = true;
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    private static Map<String, Object> with(Map<String, Object> common, Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(common);
        all.putAll(own);
        return all;
    }
}
