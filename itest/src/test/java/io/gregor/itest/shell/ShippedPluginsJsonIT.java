package io.gregor.itest.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.shell.ShellPage.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the shipped plugins print the JSON names that {@code docs/reference/commands.md} promises. */
class ShippedPluginsJsonIT {
    private static final Map<String, String> ARGUMENTS = Map.ofEntries(
            Map.entry("cluster:balance", " --dry-run"),
            Map.entry("contract:set", " json --rule 'value.amount > 1' --dry-run"),
            Map.entry("contract:replay", " letters --dry-run"),
            Map.entry("contract:show", " json"),
            Map.entry("contract:test", " json"),
            Map.entry("guardrail:set", " kept --mode observe --dry-run"),
            Map.entry("guardrail:unset", " kept --dry-run"),
            Map.entry("replica:rebuild", " --dry-run"),
            Map.entry("node:demote", " 1 --dry-run"),
            Map.entry("topic:replicas", " json 1 --dry-run"),
            Map.entry("transform:apply", " json --unset cards --dry-run"),
            Map.entry("transform:set", " json cards --mask-all-except id --dry-run"),
            Map.entry("transform:unset", " json cards --dry-run"));

    @Test
    void everyCommandPrintsItsDocumentedNames(@TempDir Path home) throws Exception {
        try (GregorProcess node = GregorProcess.start(home)) {
            JsonShell shell = new JsonShell(node);
            for (String plugin : List.of("balance", "contracts", "faults", "guardrails", "transforms")) {
                shell.json("plugin:enable " + plugin);
            }
            shell.json("topic:create json");
            shell.json("contract:set json --rule 'value.amount > 0'");
            shell.json("topic:create letters");
            shell.json("contract:set letters --rule false --mode dead-letter");
            shell.json("topic:write letters 1");
            shell.json("transform:set json cards --mask card --on write");
            shell.json("guardrail:set durable acks-all");
            shell.json("guardrail:set kept no-delete --mode refuse");
            shell.json("fault:set slow delay=1s --client nobody");
            breakEachRule(node);

            List<JsonObject> objects = ShellPage.ofShippedPlugins().jsonObjects();
            assertThat(objects).isNotEmpty();
            for (JsonObject object : objects) {
                if (!needsASecondBroker(object)) {
                    shell.awaitNames(object, object.command() + ARGUMENTS.getOrDefault(object.command(), ""));
                }
            }
        }
    }

    private static boolean needsASecondBroker(JsonObject object) {
        return List.of("node:decommission", "log-dir:empty").contains(object.command())
                || object.path().equals(List.of("moves"))
                || (object.path().equals(List.of("obstacles"))
                        && !object.command().equals("node:demote"));
    }

    private static void breakEachRule(GregorProcess node) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", node.bootstrap(), "acks", "1");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("json", "{\"amount\":0,\"card\":\"1\"}"))
                    .get();
        }
    }
}
