package io.gregor.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

class FakeCommandCallTest {
    private static final String KEY = "filter.a.rules";

    @Test
    void theFunctionGetsTheStoredValuesOfItsKeys() {
        ConfigDef keys = new ConfigDef().define(KEY, ConfigDef.Type.STRING, "", ConfigDef.Importance.LOW, "");
        FakeCommandCall call = FakeCommandCall.of().stored("orders", Map.of(KEY, "a", "filter.b.key", "other"));

        call.changeTopic("orders", keys, stored -> Map.of(KEY, String.join("", stored.values()) + "b"));
        call.changeTopic("orders", keys, stored -> Map.of(KEY, stored.get(KEY) + "c"));

        assertThat(call.changed()).isEqualTo(Map.of(KEY, "abc"));
    }

    @Test
    void aRelativePathNeedsAWorkingDirectory() {
        assertThat(FakeCommandCall.of().in(Path.of("/home/jane")).file("a.json"))
                .hasToString("/home/jane/a.json");
        assertThatThrownBy(() -> FakeCommandCall.of().file("a.json")).hasMessageContaining("must be an absolute path");
    }
}
