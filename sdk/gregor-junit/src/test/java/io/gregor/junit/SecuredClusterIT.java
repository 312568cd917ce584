package io.gregor.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SecuredClusterIT {
    @RegisterExtension
    static final GregorCluster KAFKA = GregorCluster.builder()
            .tls()
            .users("alice", "bob")
            .allow("alice", "topic:ord*", "WRITE")
            .listener("LEGACY", "PLAINTEXT")
            .config("message.max.bytes", "4321")
            .plugin("guardrails")
            .plugin(Path.of("../../launcher/target/gregor/plugins/transforms.jar"))
            .topic("orders", 1, "retention.ms=7654321")
            .build();

    @Test
    void onlyTheAllowedUserWrites() throws Exception {
        Map<String, Object> scram = KAFKA.clientConfig();
        scram.put("sasl.mechanism", "SCRAM-SHA-512");
        scram.put(
                "sasl.jaas.config",
                ScramLoginModule.class.getName() + " required username=alice password=\"" + KAFKA.password("alice")
                        + "\";");

        send(KAFKA.clientConfig());
        send(scram);

        assertThat(scram).containsEntry("security.protocol", "SASL_SSL");
        assertThatThrownBy(() -> send(KAFKA.clientConfig("bob"))).hasRootCauseInstanceOf(AuthorizationException.class);
        assertThatThrownBy(() -> send(KAFKA.listenerConfig("LEGACY")))
                .hasRootCauseInstanceOf(AuthorizationException.class);
        KAFKA.inject(Fault.error("POLICY_VIOLATION")
                .api("Produce")
                .user("alice")
                .broker(KAFKA.broker(1))
                .once());
        assertThatThrownBy(() -> send(KAFKA.clientConfig())).hasMessageContaining("injected by fault=");
        KAFKA.topic("orders").assertRecords(2);
    }

    private static void send(Map<String, Object> config) throws Exception {
        config.put("enable.idempotence", false);
        try (var producer = new KafkaProducer<String, String>(config)) {
            producer.send(new ProducerRecord<>("orders", "order")).get();
        }
    }

    @Test
    void theShellShowsAndChangesWhatTheBuilderHasSet() {
        assertThat(KAFKA.shell("plugin:list")).contains("guardrails", "transforms");
        assertThat(KAFKA.shell("topic:settings", "orders")).contains("7654321");
        assertThat(KAFKA.shell("config:set message.max.bytes=5000")).contains("4321 -> 5000");
        assertThatThrownBy(() -> KAFKA.shell("processors:set 99")).hasMessageContaining("99");
    }
}
