package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.node.internal.config.NodeFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Values that Kafka's classes reject with exceptions of their own, when they are proposed and when they are stored. */
class InvalidValuesTest {
    @TempDir
    Path home;

    private final FakePart part = new FakePart(
            "num.io.threads",
            "max.connections.per.ip.overrides",
            "log.retention.ms",
            "listener.security.protocol.map",
            "cordoned.log.dirs");

    static List<String> invalid() {
        return List.of(
                "max.connections.per.ip.overrides=foo",
                "max.connections.per.ip.overrides=a:b",
                "log.retention.ms=0",
                "listener.security.protocol.map=foo",
                "cordoned.log.dirs=a\0b");
    }

    @ParameterizedTest(name = "[{index}]")
    @MethodSource("invalid")
    void aProposedValueIsAnInvalidRequest(String assignment) {
        ApiError error = ReconfigurationRig.running(home, part)
                .propose(Scope.NODE, assignment)
                .join()
                .error();

        assertThat(error.error()).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error.message()).contains(key(assignment));
    }

    @ParameterizedTest(name = "[{index}]")
    @MethodSource("invalid")
    void aStoredValueIsSkippedAtTheStartAndCanBeDeleted(String assignment) {
        ReconfigurationRig rig = new ReconfigurationRig(home, NodeFile.combined(home));
        rig.add(part);

        rig.seen(StoredValues.NONE.with(Scope.NODE, ReconfigurationRig.map(assignment, "num.io.threads=9")));

        assertThat(part.has).containsOnlyKeys("num.io.threads");
        assertThat(rig.values.notApplied()).containsOnlyKeys(key(assignment));
        assertThat(rig.change(Scope.NODE, "-" + key(assignment)).error()).isEqualTo(ApiError.NONE);
        assertThat(rig.values.notApplied()).isEmpty();
    }

    @Test
    void aStoredClassThatCannotBeLinkedIsSkippedAtTheStart() {
        ReconfigurationRig rig = new ReconfigurationRig(home, NodeFile.combined(home));
        rig.add(new NodeReconfigurable() {
            @Override
            public boolean owns(String key) {
                return key.equals("my.plugin.class");
            }

            @Override
            public PreparedChange prepare(ConfigChange change) {
                throw new NoClassDefFoundError("my/Library");
            }
        });
        rig.add(part);

        rig.seen(new StoredValues(Map.of(), Map.of("my.plugin.class", "my.Plugin", "num.io.threads", "9")));

        assertThat(part.has).containsOnlyKeys("num.io.threads");
        assertThat(rig.values.notApplied().get("my.plugin.class")).contains("my/Library");
    }

    private static String key(String assignment) {
        return assignment.substring(0, assignment.indexOf('='));
    }
}
