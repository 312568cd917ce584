package io.gregor.shell.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionWarningTest {
    private static final Map<String, Object> DEFAULTS =
            Map.of("retention.ms", 1000L, "cleanup.policy", List.of("delete"));

    @ParameterizedTest
    @CsvSource({
        "'', retention.ms, 999, retention.ms=999",
        "retention.ms=-1, retention.ms, 5000, retention.ms=5000",
        "retention.ms=2000, retention.ms, , the default retention.ms",
        "remote.storage.enable=true, local.retention.ms, 7, local.retention.ms=7",
        "'', retention.bytes, 7, retention.bytes=7",
        "'', cleanup.policy, 'delete, compact', cleanup.policy=compact",
        "cleanup.policy=compact, cleanup.policy, , the default retention.ms"
    })
    void namesTheValueThatDeletesMore(String stored, String key, String value, String cause) {
        assertThat(warning(stored, key, value).orElseThrow()).startsWith("with " + cause + ", ");
    }

    @ParameterizedTest
    @CsvSource({
        "'', retention.ms, 1000",
        "'', retention.ms, -1",
        "'', local.retention.ms, 7",
        "retention.ms=5, retention.ms, ",
        "cleanup.policy=compact, retention.ms, 1",
        "'', cleanup.policy, ''",
        "segment.bytes=14, plugin.owners.team, legal"
    })
    void isSilentIfTheTopicKeepsAsMuch(String stored, String key, String value) {
        assertThat(warning(stored, key, value)).isEmpty();
    }

    private static Optional<String> warning(String stored, String key, String value) {
        Map<String, String> change = Collections.singletonMap(key, value);
        return RetentionWarning.of(change, Utils.parseMap(stored, "=", " "), DEFAULTS);
    }
}
