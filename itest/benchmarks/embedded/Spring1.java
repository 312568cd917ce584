import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;

@EmbeddedKafka(topics = "orders", partitions = 1)
class Spring1 {
    @Test
    void sendsAndReceives(EmbeddedKafkaBroker kafka) throws Exception {
        Suite.sendAndReceive(kafka.getBrokersAsString());
    }
}
