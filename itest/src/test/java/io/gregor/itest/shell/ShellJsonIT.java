package io.gregor.itest.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.SharedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The node prints the names that {@code docs/shell-json.md} promises. */
class ShellJsonIT {
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `([a-z-]+:[a-z]+(?: KEY)?)([^`]*)` \\| ([\\w ]+) \\|$");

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
        Map<String, String> calls = Map.of(
                "change:show", "change:show " + change.get("change"),
                "config:show KEY", "config:show log.dirs",
                "config:set", "config:set max.connections.per.ip=998 --dry-run",
                "plugin:show", "plugin:show io.gregor.example-echo",
                "replica:show", "replica:show json-0",
                "topic:create", "topic:create other --dry-run",
                "topic:write", "topic:write json v",
                "topic:read", "topic:read json");
        try {
            for (MatchResult row : rows()) {
                if (!EMPTY.contains(row.group(1))) {
                    await().atMost(Duration.ofSeconds(30))
                            .pollDelay(Duration.ZERO)
                            .untilAsserted(() -> assertThat(
                                            names(json(calls.getOrDefault(row.group(1), row.group(1))), row.group(2)))
                                    .as(row.group())
                                    .containsExactlyInAnyOrder(row.group(3).split(" ")));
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
                .isSubsetOf(rows().stream().map(row -> row.group(1)).toList());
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

    private static List<MatchResult> rows() throws IOException {
        return ROW.matcher(Files.readString(Path.of("../docs/shell-json.md")))
                .results()
                .toList();
    }

    private static List<String> names(JsonNode document, String path) {
        JsonNode found = document.isArray() ? document.path(0) : document;
        for (String name : Pattern.compile("\\w+")
                .matcher(path)
                .results()
                .map(MatchResult::group)
                .toList()) {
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
