package io.gregor.transport.internal.change;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.testing.FakeNodeConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NonReconfigurableListenersTest {
    private static final String BEFORE = "PLAINTEXT://h:9092,EXT://h:9094,CONTROLLER://h:9093,SECOND://h:9095";

    @Test
    void aControllerListenerWhosePortTheVotersKnowCannotBeMoved() {
        refuses(config("PLAINTEXT://h:9092,CONTROLLER://h:9098,SECOND://h:9095"), "controller.quorum.voters");
    }

    @Test
    void anotherControllerListenerMayChange() {
        NodeConfig after = config("PLAINTEXT://h:9092,CONTROLLER://h:9093,SECOND://h:9099");

        assertThatCode(() -> check(config(BEFORE), after)).doesNotThrowAnyException();
    }

    @Test
    void theFirstControllerListenerMovesInADynamicQuorum() {
        NodeConfig before = config(BEFORE, "controller.quorum.voters", "");
        NodeConfig after =
                config("PLAINTEXT://h:9092,CONTROLLER://h:9098,SECOND://h:9095", "controller.quorum.voters", "");

        assertThatCode(() -> check(before, after)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            value = {
                "controller.listener.names=SECOND,CONTROLLER",
                "listeners=PLAINTEXT://h:9092,SECOND://h:9095",
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,EXT:PLAINTEXT,CONTROLLER:SSL,SECOND:PLAINTEXT"
            })
    void theFirstControllerListenerKeepsItsNameAndProtocolInADynamicQuorum(String key, String value) {
        NodeConfig before = config(BEFORE, "controller.quorum.voters", "");
        NodeConfig after = config(BEFORE, "controller.quorum.voters", "", key, value);

        assertThatThrownBy(() -> check(before, after))
                .isInstanceOf(ConfigException.class)
                .hasMessageMatching(
                        "listener=CONTROLLER must (stay the first of controller.listener.names|keep protocol=PLAINTEXT).*");
    }

    private static void check(NodeConfig before, NodeConfig after) {
        NonReconfigurableListeners.check(new ConfigChange(before, after, Set.of(), false));
    }

    private static void refuses(NodeConfig after, String reason) {
        assertThatThrownBy(() -> check(config(BEFORE), after))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(reason);
    }

    private static NodeConfig config(String listeners, String... more) {
        Map<String, String> lines = new HashMap<>();
        lines.put("listeners", listeners);
        lines.put("controller.listener.names", "CONTROLLER,SECOND");
        lines.put("controller.quorum.voters", "1@h:9093");
        lines.put(
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,EXT:PLAINTEXT,OTHER:PLAINTEXT,CONTROLLER:PLAINTEXT,SECOND:PLAINTEXT");
        for (int next = 0; next < more.length; next += 2) {
            lines.put(more[next], more[next + 1]);
        }
        return FakeNodeConfig.of(lines);
    }
}
