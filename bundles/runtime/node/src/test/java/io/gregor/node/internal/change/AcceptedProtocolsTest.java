package io.gregor.node.internal.change;

import static org.apache.kafka.common.security.auth.SecurityProtocol.PLAINTEXT;
import static org.apache.kafka.common.security.auth.SecurityProtocol.SSL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.listener.AcceptedProtocols;
import io.gregor.shared.listener.LayoutChange;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.testing.FakeNodeConfig;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AcceptedProtocolsTest {
    private static final String KEY = "cluster.listener.controller.protocol";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PLAINTEXT     | SSL       | PLAINTEXT,SSL SSL,PLAINTEXT SSL
            PLAINTEXT,SSL | SSL       | PLAINTEXT,SSL SSL,PLAINTEXT SSL
            SSL,PLAINTEXT | SSL       | SSL,PLAINTEXT SSL
            SSL,PLAINTEXT | PLAINTEXT | SSL,PLAINTEXT PLAINTEXT,SSL PLAINTEXT
            SSL           | SSL       | SSL
            """)
    void aMoveContinuesFromWhereTheClusterStands(String from, SecurityProtocol target, String steps) {
        assertThat(AcceptedProtocols.parse(from).stepsTo(target))
                .map(AcceptedProtocols::text)
                .containsExactly(steps.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SSL           | SASL_SSL       | second listener
            PLAINTEXT     | SASL_PLAINTEXT | second listener
            PLAINTEXT,SSL | SASL_SSL       | first repeat the command
            """)
    void aMoveThatOnePortCannotMakeIsRefused(String from, SecurityProtocol target, String wayOut) {
        assertThatThrownBy(() -> AcceptedProtocols.parse(from).stepsTo(target)).hasMessageContaining(wayOut);
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker", "controller", "broker,controller"})
    void eachKindOfNodeFollowsTheClusterWhateverItsFileSays(String roles) {
        assertThat(AcceptedProtocols.of(node(roles, Map.of(KEY, "SSL,PLAINTEXT"))))
                .isEqualTo(AcceptedProtocols.of(SSL, PLAINTEXT));
        assertThat(AcceptedProtocols.of(node(roles, Map.of(KEY, "SSL")))).isEqualTo(AcceptedProtocols.of(SSL));
    }

    @Test
    void onlyAStoredValueOfTheClusterMaySkipSteps() {
        NodeConfig plain = node("broker", Map.of());
        NodeConfig secured = node("broker", Map.of(KEY, "SSL"));

        AcceptedProtocols.check(new ConfigChange(plain, secured, Set.of(), true));
        assertThatThrownBy(() -> AcceptedProtocols.check(new ConfigChange(plain, secured, Set.of(), false)))
                .isInstanceOf(ConfigException.class);
        assertThatThrownBy(() -> AcceptedProtocols.check(new ConfigChange(secured, plain, Set.of(), true)))
                .hasMessageContaining("listener:set CONTROLLER protocol=PLAINTEXT --cluster");
    }

    /** A rollback to 0.5 needs the deletion. */
    @Test
    void theStoredProtocolCanBeDeletedOnlyIfTheFileHasIt() {
        LayoutRules.check(deletionBeside("SSL"), true);

        assertThatThrownBy(() -> LayoutRules.check(deletionBeside("PLAINTEXT"), true))
                .hasMessageContaining("cannot be deleted");
    }

    private static LayoutChange deletionBeside(String ofFile) {
        NodeConfig file = FakeNodeConfig.of(Map.of(
                "process.roles", "broker",
                "listeners", "PLAINTEXT://h:9092",
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:" + ofFile));
        return new LayoutChange(
                new ListenerLayout(file, Map.of(KEY, "SSL"), Map.of()),
                Scope.CLUSTER,
                Collections.singletonMap(KEY, null));
    }

    private static NodeConfig node(String roles, Map<String, String> cluster) {
        Map<String, String> lines = new HashMap<>(Map.of(
                "process.roles",
                roles,
                "listeners",
                roles.replace("broker", "PLAINTEXT://h:9092").replace("controller", "CONTROLLER://h:9093"),
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"));
        lines.putAll(new ListenerLayout(FakeNodeConfig.of(lines), cluster, Map.of()).expanded());
        return FakeNodeConfig.of(lines);
    }
}
