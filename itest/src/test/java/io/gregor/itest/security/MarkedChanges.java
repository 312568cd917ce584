package io.gregor.itest.security;

import static io.gregor.itest.security.MarkedSecretsNode.FIELDS;
import static io.gregor.itest.security.MarkedSecretsNode.MARK;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testkit.RawClient;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.requests.AlterConfigsRequest;

/** Accepted and refused changes of the secrets that no key's type marks: provided values and plugins'. Immutable. */
final class MarkedChanges {
    private MarkedChanges() {}

    /** One reference is accepted. The others would let a client read what the provider finds. */
    static void referToProviders(MarkedSecretsNode node, Admin admin) throws Exception {
        String found = "${file:" + node.home().resolve("elsewhere.properties") + ":alice}";
        assertThat(node.isSet(admin, "acme.provided=" + found)).isTrue();
        for (String bad : List.of(
                "advertised.listeners=PLAINTEXT://" + found + ":9092",
                "num.io.threads=" + found,
                "listener.name.ssl.ssl.keystore.type=" + found,
                "listener.name.sasl_plaintext.plain.sasl.jaas.config=a." + found + " required;",
                FIELDS + "=a," + found + "..b")) {
            assertThat(node.isSet(admin, bad)).as(bad).isFalse();
        }
        // The controller stores the values of another node without that node's checks.
        try (RawClient client = RawClient.connect(node.process().controllerPort())) {
            var entry = new AlterConfigsRequest.ConfigEntry("advertised.listeners", "A://" + found + ":9092");
            var changes = Map.of(
                    new ConfigResource(ConfigResource.Type.BROKER, "2"),
                    new AlterConfigsRequest.Config(List.of(entry)));
            assertThat(client.call(new AlterConfigsRequest.Builder(changes, false).build((short) 2), 1)
                            .toString())
                    .contains("must not refer to a config provider");
        }
    }

    /** By the file, the console, the shell and a rollout. The last value stays. */
    static void changeAPluginsKey(MarkedSecretsNode node, NodeOutputs outputs) throws Exception {
        String file = Files.readString(node.file());
        for (String value : List.of("..refused", "-reloaded")) {
            Files.writeString(node.file(), file.replace(MARK + "-file", MARK + value));
            node.shell("config:reload");
        }
        node.shell("config:rollout --dry-run " + FIELDS + "=" + MARK + "..rollout");
        node.shell("config:rollout --dry-run " + FIELDS + "=" + MARK + "-rollout");
        for (String value : List.of("..refused", "-console")) {
            node.responses().add(outputs.post("/api/config/set", FIELDS + "=" + MARK + value));
        }
        assertThat(node.shell("config:set " + FIELDS + "=" + MARK + "-shell")).contains("applied");
        assertThat(node.shell("change:undo")).contains("applied");
    }
}
