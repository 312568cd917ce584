package io.gregor.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.FakeNodeConfig;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientStateTest {
    private static final ClientState FLINK = new ClientState(1, 1, 12, 483_840, 829_440, 112);

    @ParameterizedTest
    @CsvSource({
        "-Xmx512m -Xmx4G, 0, 0, Fine, a heap of 4096 MiB",
        "'', 0, 0, Warnings, producer entries is 67 % full",
        "-Xmx512m, 0, 1, Stops, or raise -Xmx",
        "-Xmx4g, 1000, 1, Stops, or raise gregor.producer.entries.max",
        "-XX:MaxRAMPercentage=50, 0, 0, Not checked, give the size as -Xmx"
    })
    void aWeekOfAFlinkJobIsComparedWithTheHeapAndTheKeys(
            String options, String maxEntries, int status, String rank, String text) {
        Findings findings = new Findings(Path.of("server.properties"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        FLINK.compare(
                FakeNodeConfig.of(Map.of("gregor.producer.entries.max", maxEntries))
                        .values(),
                Launch.ofEnvironment(Map.of("KAFKA_HEAP_OPTS", options)),
                findings);

        assertThat(findings.print("move", new PrintStream(out, true, StandardCharsets.UTF_8)))
                .isEqualTo(status);
        assertThat(out.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " "))
                .startsWith(rank)
                .contains(text);
    }

    @ParameterizedTest
    @CsvSource({
        "62300, 0, 62300, 0, 0",
        "10600, 0, 127200, 84800, 0",
        "32500, 32500, 32500, 0, 0",
        "52000, 52000, 52000, 0, 1"
    })
    void whatKafkaCarriesInSeventyPercentOfASmallHeapMayMove(
            long groups, long joined, long offsets, long ids, int status) {
        Findings findings = new Findings(Path.of("server.properties"));

        new ClientState(groups, joined, offsets, ids, 0, 20)
                .compare(
                        FakeNodeConfig.of(Map.of("log.cleaner.dedupe.buffer.size", "4194304"))
                                .values(),
                        Launch.ofEnvironment(Map.of("KAFKA_HEAP_OPTS", "-Xmx128m")),
                        findings);

        assertThat(findings.print("move", new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8)))
                .isEqualTo(status);
    }
}
