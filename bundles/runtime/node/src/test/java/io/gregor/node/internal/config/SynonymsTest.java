package io.gregor.node.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SynonymsTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "log.retention.ms=-1, log.retention.hours=1, retention.ms, 3600000",
        "log.retention.hours=1, log.retention.ms=5, retention.ms, 5",
        "log.retention.ms=5, log.retention.minutes=1, retention.ms, 60000",
        "log.roll.ms=5, log.roll.hours=1, segment.ms, 3600000",
        "log.roll.jitter.ms=5, log.roll.jitter.hours=0, segment.jitter.ms, 0"
    })
    void anOverrideWinsOverTheFileAndEarlierOverrides(String earlier, String later, String key, long ms)
            throws IOException {
        assertThat(NodeFile.combined(home).and(earlier).with(later).read().topicDefaults())
                .containsEntry(key, ms);
        assertThat(NodeFile.combined(home).with(earlier, later).read().topicDefaults())
                .containsEntry(key, ms);
    }

    @ParameterizedTest
    @CsvSource({"5, 3600000, log.retention.hours=1", "-1, -1, log.retention.ms=-1", "7200000, 7200000, ms=7200000"})
    void aLaterLineWinsUnlessItWouldDeleteRecords(long typedMs, long effectiveMs, String winner) throws IOException {
        NodeFile file = NodeFile.combined(home).and("log.retention.ms=" + typedMs, "log.retention.hours=1");

        assertThat(file.read().topicDefaults()).containsEntry("retention.ms", effectiveMs);
        assertThat(Synonyms.warnings(file.settings()))
                .singleElement()
                .asString()
                .contains("line 8", "line 9", winner + " takes precedence");
    }

    @Test
    void aLaterLogDirReplacesLogDirs() throws IOException {
        assertThat(NodeFile.combined(home).with("log.dir=b").read().logDirs()).containsExactly(home.resolve("b"));
        assertThat(NodeFile.combined(home).and("log.dir=b").read().logDirs()).containsExactly(home.resolve("b"));
    }
}
