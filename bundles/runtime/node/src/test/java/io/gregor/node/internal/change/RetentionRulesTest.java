package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Scope;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionRulesTest {
    @TempDir
    Path home;

    private final FakePart logs = new FakePart(
            "log.flush.interval.ms",
            "log.retention.ms",
            "log.retention.hours",
            "log.retention.bytes",
            "log.local.retention.ms",
            "log.local.retention.bytes",
            "log.remote.copy.lag.ms",
            "log.remote.copy.lag.bytes");

    @ParameterizedTest
    @CsvSource({
        "log.retention.ms=1000, log.local.retention.ms=1001, log.local.retention.ms=1001",
        "log.retention.ms=1000, log.local.retention.ms=-1, log.local.retention.ms=-1",
        "log.retention.ms=1000, log.remote.copy.lag.ms=1001, log.remote.copy.lag.ms=1001",
        "log.local.retention.ms=1000, log.remote.copy.lag.ms=1001, log.remote.copy.lag.ms=1001",
        "log.local.retention.ms=7200000, log.retention.hours=1, log.local.retention.ms=7200000",
        "log.retention.bytes=1000, log.local.retention.bytes=1001, log.local.retention.bytes=1001",
        "log.remote.copy.lag.bytes=1001, log.retention.bytes=1000, log.remote.copy.lag.bytes=1001",
    })
    void refuses(String first, String second, String blamed) {
        ReconfigurationRig rig = ReconfigurationRig.running(home, logs);
        rig.change(Scope.NODE, first);

        ApiError error = rig.change(Scope.NODE, second).error();

        assertThat(error.error()).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error.message()).startsWith(blamed + " must");
    }

    @ParameterizedTest
    @CsvSource({
        "log.retention.ms=1000, log.local.retention.ms=1000",
        "log.retention.ms=1000, log.remote.copy.lag.ms=1000",
        "log.retention.ms=-1, log.local.retention.ms=-1",
        "log.retention.bytes=-1, log.remote.copy.lag.bytes=1000",
    })
    void allows(String first, String second) {
        ReconfigurationRig rig = ReconfigurationRig.running(home, logs);

        assertThat(rig.change(Scope.NODE, first, second).error()).isEqualTo(ApiError.NONE);
    }

    @Test
    void storedValuesThatBreakTheRulesStayInEffectAndBlockNoOtherChange() {
        ReconfigurationRig rig = ReconfigurationRig.running(home, logs);

        rig.seen(new StoredValues(Map.of(), Map.of("log.retention.ms", "1000", "log.local.retention.ms", "2000")));

        assertThat(rig.values.notApplied()).isEmpty();
        assertThat(rig.change(Scope.NODE, "log.retention.bytes=5").error()).isEqualTo(ApiError.NONE);
    }

    @Test
    void aNegativeFlushIntervalMeansNever() {
        ReconfigurationRig rig = ReconfigurationRig.running(home, logs);

        assertThat(rig.change(Scope.NODE, "log.flush.interval.ms=-1").error()).isEqualTo(ApiError.NONE);
        assertThat(rig.values.current().topicDefaults()).containsEntry("flush.ms", Long.MAX_VALUE);
    }
}
