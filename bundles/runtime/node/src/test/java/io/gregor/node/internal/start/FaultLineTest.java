package io.gregor.node.internal.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.storage.StorageFaultException;
import io.gregor.shared.secrets.SecretValues;
import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;

class FaultLineTest {
    private static final Map<String, String> VALUES = Map.of(
            "log.dir", "data",
            "node.id", "1",
            "min.ms", "9",
            "max.ms", "5",
            "assignors", "range, foo",
            "ssl.key.password", "marker\n1234");

    private static String line(Throwable fault) {
        return new FaultLine(VALUES, key -> key + "=" + VALUES.get(key) + " (file)")
                .of("a cannot start", fault, SecretValues.of(VALUES, key -> false));
    }

    @Test
    void namesEveryKeyThatTheExceptionMentions() {
        assertThat(line(new InvocationTargetException(new IllegalArgumentException("min.ms is above max.ms."))))
                .isEqualTo("a cannot start: min.ms is above max.ms; check max.ms=5 (file) and min.ms=9 (file)");
    }

    @Test
    void findsTheKeyOfAQuotedValue() {
        assertThat(line(new RuntimeException(new ClassNotFoundException("foo"))))
                .isEqualTo("a cannot start: ClassNotFoundException: foo; check assignors=range, foo (file)");
    }

    @Test
    void blamesNoSettingForAWordOrAPartOfAKey() {
        assertThat(line(new KafkaException("no data in metadata.log.dir or log.dirs: 1")))
                .endsWith("; logs/server.log has the stack trace");
    }

    @Test
    void saysEachCauseOnceAndOnOneLine() {
        Throwable fault = new KafkaException("no\n  disk", new IllegalStateException("disk", new StackOverflowError()));

        assertThat(line(fault)).startsWith("a cannot start: no disk: StackOverflowError;");
    }

    @Test
    void aStorageFaultIsTheWholeLine() {
        assertThat(line(new KafkaException("outer", new StorageFaultException("disk is full: free it"))))
                .isEqualTo("disk is full: free it");
    }

    @Test
    void hidesSecrets() {
        assertThat(line(new KafkaException("wrong: marker\n1234")))
                .contains("wrong: [hidden]")
                .doesNotContain("marker");
    }
}
