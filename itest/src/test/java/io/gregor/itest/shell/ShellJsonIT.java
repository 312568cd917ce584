package io.gregor.itest.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.Quick;
import io.gregor.itest.SharedNode;
import io.gregor.itest.shell.ShellPage.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The node has the commands, the options and the JSON names that {@code docs/reference/commands.md} promises. */
@Quick
class ShellJsonIT {
    /** The commands of Felix and Gogo, and {@code gregor:help}, have no entries. */
    private static final String OF_THE_FRAMEWORK = "(cm|felix|gogo|gregor|osgi|scr):.*";

    /** These have no rows on a plain node. The tests of their commands check them against the same page. */
    private static final Set<String> EMPTY = Set.of(
            "acl:add",
            "acl:list",
            "acl:remove",
            "acl:test",
            "certificate:list",
            "certificate:list --clients",
            "client:explain",
            "filter:list",
            "plugin:list --cluster",
            "plugin:metrics",
            "reassignment:list",
            "transaction:list");

    private static final Set<String> NEED_ANOTHER_RELEASE = Set.of("update:apply", "update:undo");

    private static GregorProcess node;
    private static JsonShell shell;

    @BeforeAll
    static void start() {
        node = SharedNode.borrow();
        shell = new JsonShell(node);
    }

    @Test
    void everyCommandPrintsItsDocumentedNames() throws Exception {
        shell.json("topic:create json --set retention.ms=86400000");
        shell.json("topic:write json v");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.alterConsumerGroupOffsets("json", Map.of(new TopicPartition("json", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
        shell.json("quota:set --client json producer_byte_rate=1024");
        JsonNode change = shell.json("config:set max.connections.per.ip=999");
        shell.json("plugin:try " + GregorProcess.DISTRIBUTION.toRealPath().resolve("examples/example-echo.jar"));
        shell.json("listener:add JSON 127.0.0.1:0 --protocol PLAINTEXT");
        Map<String, String> calls = new HashMap<>(Map.of("config:show KEY", "config:show log.dirs"));
        Stream.of(
                        "change:show " + change.get("change"),
                        "change:undo --dry-run " + change.get("change"),
                        "client:forget '*' --dry-run",
                        "config:reload --dry-run",
                        "config:set max.connections.per.ip=998 --dry-run",
                        "config:unset max.connections.per.ip --dry-run",
                        "group:members json-member",
                        "group:offsets json",
                        "group:reset json latest --dry-run",
                        "handlers:threads 7 --stepwise --dry-run",
                        "listener:add OTHER 127.0.0.1:0 --protocol PLAINTEXT --dry-run",
                        "listener:remove JSON --dry-run",
                        "listener:set JSON max.connections=9 --dry-run",
                        "plugin:show io.gregor.example-echo",
                        "processors:set 5 --stepwise --cluster --dry-run",
                        "quota:set --client json producer_byte_rate=1 --dry-run",
                        "quota:unset --client json --dry-run",
                        "replica:show json-0",
                        "topic:create other --dry-run",
                        "topic:grow json 2 --dry-run",
                        "topic:delete json --dry-run",
                        "topic:partitions json",
                        "topic:read json",
                        "topic:search json",
                        "topic:set json retention.ms=1 --dry-run",
                        "topic:settings json",
                        "topic:unset json retention.ms --dry-run",
                        "topic:write json v")
                .forEach(call -> calls.put(call.split(" ", 2)[0], call));
        Map<String, Object> settings =
                Map.of("bootstrap.servers", node.bootstrap(), "group.id", "json-member", "group.protocol", "consumer");
        try (var member = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of("json"));
            await().pollInSameThread().atMost(Duration.ofSeconds(30)).until(() -> {
                member.poll(Duration.ofMillis(100));
                return !member.assignment().isEmpty();
            });
            for (JsonObject object : ShellPage.ofTheNode().jsonObjects()) {
                boolean needsAHang = object.path().equals(List.of("hangs")); // HangingPluginIT checks these names
                boolean isOfAFile = object.command().matches("state:(apply|diff)"); // StateFileIT checks these
                if (!needsAHang
                        && !isOfAFile
                        && !EMPTY.contains(object.command())
                        && !SecuringJsonIT.COMMANDS.contains(object.command())
                        && !NEED_ANOTHER_RELEASE.contains(object.command())) {
                    shell.awaitNames(object, calls.getOrDefault(object.command(), object.command()));
                }
            }
        } finally {
            shell.json("plugin:remove io.gregor.example-echo");
            shell.json("listener:remove JSON");
            shell.json("quota:unset --client json");
        }
    }

    @Test
    void everyListAndShowWithJsonIsDocumented() throws IOException {
        assertThat(node.shell("shell:complete").output().lines())
                .filteredOn(command -> command.matches(".*:(list|show)")
                        && node.shell("help " + command).output().contains("[-o json]"))
                .hasSizeGreaterThan(20)
                .isSubsetOf(ShellPage.ofTheNode().jsonObjects().stream()
                        .map(JsonObject::command)
                        .toList());
    }

    @Test
    void everyCommandIsDocumentedWithItsOptions() throws IOException {
        Map<String, Set<String>> options = new TreeMap<>();
        for (String command : node.shell("shell:complete").output().lines().toList()) {
            if (!command.matches(OF_THE_FRAMEWORK)) {
                String usages = node.shell("help " + command)
                        .output()
                        .lines()
                        .filter(line -> line.startsWith("  " + command))
                        .collect(Collectors.joining(" "));
                options.put(command, ShellPage.optionsIn(usages));
            }
        }

        assertThat(ShellPage.ofTheNode().options()).containsExactlyInAnyOrderEntriesOf(options);
    }

    @Test
    void watchPrintsADocumentEachRoundUntilNobodyReads() throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                GregorProcess.DISTRIBUTION.resolve("bin/gregor").toString(),
                "shell",
                "--home",
                node.home().toString(),
                "node:show",
                "--watch",
                "100ms");
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process watch = command.redirectErrorStream(true).start();
        try {
            JsonNode first = new ObjectMapper().readTree(watch.inputReader().readLine());
            JsonNode second = new ObjectMapper().readTree(watch.inputReader().readLine());
            watch.getInputStream().close();

            assertThat(second.get("upMs").asLong())
                    .isGreaterThan(first.get("upMs").asLong());
            assertThat(watch.onExit()).succeedsWithin(Duration.ofSeconds(60));
        } finally {
            watch.destroyForcibly();
        }
    }
}
