import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The client of chart-external.sh, which logs in with SCRAM. Debian's kcat is too old for that.
 *
 * <p>{@code register BROKER PASSWORD} creates the user. {@code visit BROKER PASSWORD} writes a record to each broker,
 * reads it back, and prints the brokers' addresses.
 */
public final class OutsideClient {
    private static final String USER = "alice";

    private OutsideClient() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", arguments[1]));
        if (arguments[0].equals("register")) {
            register(settings, arguments[2]);
            return;
        }
        settings.putAll(Map.of(
                "security.protocol", "SASL_SSL",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", "tls.crt",
                "sasl.mechanism", "SCRAM-SHA-512",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                                .formatted(USER, arguments[2])));
        TreeSet<String> visited = new TreeSet<>();
        try (Admin admin = Admin.create(settings)) {
            for (Node broker : admin.describeCluster().nodes().get()) {
                String topic = "visit-" + System.nanoTime();
                admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(broker.id())))))
                        .all()
                        .get();
                visited.add(echo(settings, topic, broker.host() + ":" + broker.port()));
            }
        }
        System.out.println("visited " + String.join(" ", visited));
    }

    private static void register(Map<String, Object> settings, String password) throws Exception {
        var credential = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        try (Admin admin = Admin.create(settings)) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(USER, credential, password)))
                    .all()
                    .get();
        }
    }

    private static String echo(Map<String, Object> settings, String topic, String text) throws Exception {
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>(topic, text)).get();
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(consumer.assignment());
            return consumer.poll(Duration.ofMinutes(1)).iterator().next().value();
        }
    }
}
