package io.gregor.itest.longrun.status;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.cluster.ExternalListener;
import io.gregor.itest.security.JavaLogin;
import io.gregor.itest.security.TestCertificates;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * What a sound cluster lives with: a port scanner, wrong passwords for a user who works, and 5 % of bad records. All come from the
 * address of the real client. Owned by the thread that runs it.
 */
record Nuisances(int base) {
    private static final int BAD_ONE_IN = 20;
    private static final List<String> PROBES = List.of("", "GET / HTTP/1.0\r\n\r\n", "SSH-2.0-scanner\r\n");

    /** Goes on until it is told to end, and returns how many records the contract of {@code checked} has rejected. */
    long until(BooleanSupplier isOver) {
        AtomicLong sent = new AtomicLong();
        AtomicLong rejected = new AtomicLong();
        Map<String, Object> settings = new HashMap<>(login(ExternalListener.PASSWORD));
        settings.put("bootstrap.servers", "127.0.0.1:" + (base + 1));
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            soon().forever().pollInterval(Duration.ofMillis(100)).until(() -> {
                long number = sent.incrementAndGet();
                boolean isBad = number % BAD_ONE_IN == 0;
                try {
                    producer.send(new ProducerRecord<>(
                                    "checked", "key " + number, "{\"amount\":" + (isBad ? 0 : 1) + "}"))
                            .get();
                } catch (ExecutionException refused) {
                    assertThat(isBad).as("only a bad record fails: %s", refused).isTrue();
                    rejected.incrementAndGet();
                }
                if (number % 10 == 0) {
                    annoy(base + 1 + (int) (number / 10 % 3), PROBES.get((int) (number / 30 % PROBES.size())));
                }
                return isOver.getAsBoolean();
            });
        }
        return rejected.get();
    }

    private static void annoy(int port, String probe) {
        assertThat(JavaLogin.getsIn(port, "guesser", login("wrong"))).isFalse();
        try (RawClient scanner = RawClient.connect(port)) {
            scanner.sendBytes(probe.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException restarts) {
            // A scanner does not mind a closed port.
        }
    }

    private static Map<String, Object> login(String password) {
        return JavaLogin.with(List.of(
                JavaLogin.trusting(TestCertificates.authority()),
                JavaLogin.sasl(SecurityProtocol.SASL_SSL, "PLAIN", ExternalListener.USER, password)));
    }
}
