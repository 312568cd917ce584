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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The node has the commands, the options and the JSON names that {@code docs/reference/shell.md} promises. */
@Quick
class ShellJsonIT {
    /** The commands of Felix and Gogo, and {@code gregor:help}, have no entries. */
    private static final String OF_THE_FRAMEWORK = "(cm|felix|gogo|gregor|osgi|scr):.*";

    /** These have no rows on a plain node. The tests of their commands check them against the same page. */
    private static final Set<String> EMPTY = Set.of(
            "acl:list",
            "acl:test",
            "certificate:list",
            "filter:list",
            "quota:list",
            "reassignment:list",
            "transaction:list");

    private static GregorProcess node;

    @BeforeAll
    static void start() {
        node = SharedNode.borrow();
    }

    @Test
    void everyCommandPrintsItsDocumentedNames() throws Exception {
        json("topic:create json");
        json("topic:write json v");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.alterConsumerGroupOffsets("json", Map.of(new TopicPartition("json", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
        JsonNode change = json("config:set max.connections.per.ip=999");
        json("plugin:try " + GregorProcess.DISTRIBUTION.toRealPath().resolve("examples/example-echo.jar"));
        Map<String, String> calls = new HashMap<>(Map.of(
                "change:show",
                "change:show " + change.get("change"),
                "config:reload",
                "config:reload --dry-run",
                "config:show KEY",
                "config:show log.dirs",
                "config:set",
                "config:set max.connections.per.ip=998 --dry-run",
                "plugin:show",
                "plugin:show io.gregor.example-echo",
                "replica:show",
                "replica:show json-0",
                "topic:create",
                "topic:create other --dry-run",
                "topic:settings",
                "topic:settings json",
                "topic:write",
                "topic:write json v",
                "topic:read",
                "topic:read json"));
        calls.put("topic:partitions", "topic:partitions json");
        try {
            for (JsonObject object : ShellPage.read().jsonObjects()) {
                if (!EMPTY.contains(object.command())) {
                    String call = calls.getOrDefault(object.command(), object.command());
                    await().atMost(Duration.ofSeconds(30))
                            .pollDelay(Duration.ZERO)
                            .untilAsserted(() -> assertThat(names(json(call), object.path()))
                                    .as("%s %s", object.command(), object.path())
                                    .containsExactlyInAnyOrderElementsOf(object.names()));
                }
            }
        } finally {
            json("plugin:remove io.gregor.example-echo");
        }
    }

    @Test
    void everyListAndShowWithJsonIsDocumented() throws IOException {
        assertThat(node.shell("shell:complete").output().lines())
                .filteredOn(command -> command.matches(".*:(list|show)")
                        && node.shell("help " + command).output().contains("[-o json]"))
                .hasSizeGreaterThan(20)
                .isSubsetOf(ShellPage.read().jsonObjects().stream()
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

        assertThat(ShellPage.read().options()).containsExactlyInAnyOrderEntriesOf(options);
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

    private static List<String> names(JsonNode document, List<String> path) {
        JsonNode found = document.isArray() ? document.path(0) : document;
        for (String name : path) {
            found = found.path(name).isArray() ? found.path(name).path(0) : found.path(name);
        }
        List<String> names = new ArrayList<>();
        found.fieldNames().forEachRemaining(names::add);
        return names;
    }

    /** Progress and notes share the stream in this form of the socket's protocol. */
    private static JsonNode json(String command) throws IOException {
        GregorProcess.Finished reply = node.shell(command + " -o json");
        assertThat(reply.status()).as(reply.output()).isZero();
        return new ObjectMapper()
                .readTree(reply.output()
                        .strip()
                        .lines()
                        .reduce((earlier, last) -> last)
                        .orElseThrow());
    }
}
