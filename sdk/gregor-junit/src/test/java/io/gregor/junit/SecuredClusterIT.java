package io.gregor.junit;

import static io.gregor.junit.TestPlugins.GREETER_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gregor.client.GregorClient;
import io.gregor.client.Versions;
import io.gregor.testkit.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class SecuredClusterIT {
    private static final Path SIGNER = Path.of("src/test/plugins/Signer.java");

    @RegisterExtension
    static final GregorCluster KAFKA = GregorCluster.builder()
            .tls()
            .users("alice", "bob")
            .allow("alice", "topic:ord*", "WRITE")
            .listener("LEGACY", "PLAINTEXT")
            .config("message.max.bytes", "4321")
            .allow("alice", "topic:signed", "READ", "WRITE")
            .listener("MUTUAL", "SSL")
            .config("listener.name.mutual.ssl.client.auth", "required")
            .plugin(SIGNER)
            .topic("signed", 1)
            .listener("BRIEF", "SASL_SSL")
            .config("listener.name.brief.plain.connections.max.reauth.ms", "4000")
            .plugin(TestPlugins.GREETER)
            .plugin(TestPlugins.GREETER_CFG)
            .plugin(TestPlugins.LIBRARY)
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
    void aNewApiIsCalledWithTheSettingsOfAProducer() {
        try (GregorClient bob = GregorClient.create(KAFKA.clientConfig("bob")).onBroker(1)) {
            assertThat(bob.versions(GREETER_KEY)).contains(new Versions(0, 2));
            assertThat(bob.callChecked(GREETER_KEY, 2, "greeting")).isEqualTo("welcome, bob");
            assertThatThrownBy(() -> bob.callChecked(GREETER_KEY, 0, "x".repeat(1 << 20)))
                    .isInstanceOf(InvalidRequestException.class)
                    .hasMessage("ask for a greeting");
        }
    }

    @Test
    void theLibraryActsAsAUserAndReadsTheMetricsOfAPlugin() {
        Topic signed = KAFKA.topic("signed");
        byte[] key = {1};

        signed.as("alice").write(key, key, Map.of());
        signed.write(key, key, Map.of());

        assertThat(signed.as("alice").records()).hasSize(2);
        assertThatThrownBy(() -> signed.as("bob").write(key, key, Map.of())).hasMessageContaining("AUTHORIZATION");
        assertThatThrownBy(signed.as("bob")::records).hasMessageContaining("AUTHORIZATION");
        assertThat(KAFKA.metric("signed_records", "user=alice")).isOne();
        assertThat(KAFKA.metric("signed_records")).isEqualTo(2);
    }

    @Test
    void aWriteFailsWithTheExceptionOfAFilter() {
        assertThatThrownBy(() -> KAFKA.write("signed", "no key"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("signer", "IllegalStateException: nothing to sign");
    }

    @Test
    void aClientLogsInWithItsCertificate() {
        Map<String, Object> config = KAFKA.listenerConfig("MUTUAL");
        config.putAll(KAFKA.clientCertificate("CN=carol,O=Example"));

        try (GregorClient carol = GregorClient.create(config)) {
            assertThat(carol.callChecked(GREETER_KEY, 2, "greeting")).isEqualTo("welcome, CN=carol,O=Example");
        }
    }

    @Test
    void theShellTakesAPathOfTheProject() {
        assertThat(KAFKA.shell("plugin:rollout src/test/plugins/Hello.java --dry-run"))
                .contains("Hello");
    }

    @Test
    void aConnectionOutlastsItsLogin() {
        try (GregorClient client = GregorClient.create(KAFKA.listenerConfig("BRIEF"))) {
            String first = client.callChecked(GREETER_KEY, 0, "connection");

            await().pollDelay(Duration.ofMillis(4_100))
                    .until(() -> client.callChecked(GREETER_KEY, 0, "connection"), first::equals);
        }
    }

    @Test
    void aStoreMayBeDeletedOnceTheClientIsCreated(@TempDir Path folder) throws Exception {
        Map<String, Object> config = KAFKA.clientConfig();
        Path store = Files.copy(Path.of(config.get("ssl.truststore.location").toString()), folder.resolve("store"));
        config.put("ssl.truststore.location", store.toString());
        try (GregorClient client = GregorClient.create(config)) {
            Files.delete(store);

            assertThat(client.onBroker(1).versions(GREETER_KEY)).isPresent();
        }
    }

    @Test
    void aWrongPasswordOrCertificateFailsACallAtOnce() {
        Map<String, Object> config = KAFKA.clientConfig();
        config.compute("sasl.jaas.config", (key, login) -> login.toString().replace("alice", "bob"));
        try (GregorClient client = GregorClient.create(config)) {
            assertThatThrownBy(client::brokers).isInstanceOf(SaslAuthenticationException.class);
        }
        config.keySet().removeIf(key -> key.startsWith("ssl."));
        try (GregorClient client = GregorClient.create(config)) {
            assertThatThrownBy(client::brokers).isInstanceOf(SslAuthenticationException.class);
        }
    }

    @Test
    void gregorCallSendsATextOrAFile(@TempDir Path folder) throws Exception {
        Path config = Files.write(
                folder.resolve("client.properties"),
                KAFKA.clientConfig().entrySet().stream().map(Object::toString).toList());
        Path body = Files.writeString(folder.resolve("body"), "greeting");

        assertThat(call(config, "--file", body.toString(), "--broker", "1", "--wait"))
                .isEqualTo("welcome, alice");
        assertThatThrownBy(() -> call(config, "other"))
                .hasMessageEndingWith("failed: gregor call: error=INVALID_REQUEST: ask for a greeting");
    }

    private static String call(Path config, String... arguments) {
        ProcessBuilder call = new ProcessBuilder(
                "../../launcher/target/gregor/bin/gregor", "call", "10101", "--errors", "--command-config=" + config);
        call.command().addAll(List.of(arguments));
        call.environment().keySet().removeIf(Node::isMeantForTheTest);
        return Commands.run(call);
    }

    @Test
    void theShellShowsAndChangesWhatTheBuilderHasSet() {
        assertThat(KAFKA.shell("plugin:list")).contains("guardrails", "transforms");
        assertThat(KAFKA.shell("topic:settings", "orders")).contains("7654321");
        assertThat(KAFKA.shell("config:set message.max.bytes=5000")).contains("4321 -> 5000");
        assertThatThrownBy(() -> KAFKA.shell("processors:set 99")).hasMessageContaining("99");
    }
}
