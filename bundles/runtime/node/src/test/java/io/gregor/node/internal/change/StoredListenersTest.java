package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.node.internal.config.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredListenersTest {

    private static final String OPEN = "open";
    private static final String LISTENERS = "listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093";
    private static final String PROTOCOLS = "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT";
    private static final String TLS = ",TLS://127.0.0.1:9095";

    private final Transport transport = new Transport();

    @TempDir
    Path home;

    private ReconfigurationRig rig;

    @BeforeEach
    void start() {
        rig = new ReconfigurationRig(
                home,
                NodeFile.combined(home)
                        .with(
                                LISTENERS + ",PUBLIC://127.0.0.1:9094",
                                PROTOCOLS + ",PUBLIC:PLAINTEXT",
                                "config.providers=file",
                                "config.providers.file.class=" + FileConfigProvider.class.getName()));
        rig.reconfiguration.add(transport, Role.BROKER);
    }

    @Test
    void theBrokersListenersMayOpenOnlyOnceTheStoredValuesAreApplied() {
        assertThat(transport.isKnown).isFalse();

        stored(LISTENERS);

        assertThat(transport.isKnown).isTrue();
        assertThat(transport.states).containsOnlyKeys("PLAINTEXT");
    }

    @Test
    void onlyTheListenerWhoseVariableCannotBeResolvedWaitsAndThenOpensByItself() throws IOException {
        Path secret = home.resolve("secret");
        stored(LISTENERS + TLS, PROTOCOLS + ",TLS:SSL", "listener.name.tls.ssl.key.password=${file:" + secret + ":pw}");

        assertThat(transport.states).containsOnlyKeys("PLAINTEXT", "TLS").containsEntry("PLAINTEXT", OPEN);
        assertThat(transport.states.get("TLS")).contains("listener.name.tls.ssl.key.password", "cannot be looked up");
        assertThat(transport.everOpen).containsOnly("PLAINTEXT");

        Files.writeString(secret, "pw=found");
        rig.passes(ListenerRetry.INTERVAL_MS);

        assertThat(transport.states).containsEntry("TLS", OPEN);
        assertThat(rig.values.notApplied()).isEmpty();
    }

    @Test
    void aWaitingListenerStaysSoThroughTheChangeOfAnother() {
        stored("listener.name.public.ssl.key.password=${file:/absent:pw}");

        rig.change(Scope.NODE, "listener.name.plaintext.ssl.client.auth=none");

        assertThat(rig.values.current().values().originals()).containsKey("listener.name.plaintext.ssl.client.auth");
        assertThat(transport.everOpen).containsOnly("PLAINTEXT");
    }

    @Test
    void aRemovedListenerStaysClosedIfTheStoredListIsNotValid() {
        stored(LISTENERS + ",UNMAPPED://127.0.0.1:9095");

        assertThat(transport.states.get("PUBLIC")).contains("key=listeners is not applied");
        assertThat(transport.everOpen).containsOnly("PLAINTEXT");
    }

    @Test
    void aListenerDoesNotKeepItsOlderProtocolIfTheStoredMapIsNotValid() {
        stored(PROTOCOLS + ",PUBLIC:SSL,OTHER:NONSENSE");

        assertThat(transport.everOpen).containsOnly("PLAINTEXT");
    }

    @Test
    void aRefusedLimitKeepsNoListenerFromOpening() {
        stored(LISTENERS + TLS, PROTOCOLS + ",TLS:SSL", "max.connections=1");

        assertThat(transport.states).containsOnly(Map.entry("PLAINTEXT", OPEN), Map.entry("TLS", OPEN));
        assertThat(rig.values.notApplied()).containsOnlyKeys("max.connections");
    }

    @Test
    void theInterBrokerListenerCanBeRepairedWhileTheOutgoingConnectionsRefuseIt() {
        String name = "inter.broker.listener.name";
        rig.add(new FakePart("listeners", name).refusing(name, "TLS"));
        stored(
                "listeners=CONTROLLER://127.0.0.1:9093" + TLS,
                PROTOCOLS + ",TLS:SSL",
                name + "=TLS",
                "listener.name.tls.ssl.key.password=${file:/absent:pw}");
        assertThat(transport.everOpen).isEmpty();

        var outcome = rig.change(Scope.NODE, "listener.name.tls.ssl.key.password=typed");

        assertThat(outcome.error().isSuccess()).as(outcome.toString()).isTrue();
        assertThat(transport.states).containsOnly(Map.entry("TLS", OPEN));
    }

    private void stored(String... assignments) {
        rig.seen(StoredValues.NONE.with(Scope.NODE, ReconfigurationRig.map(assignments)));
    }

    /** Notes for each listener whether it is open or why it waits. */
    private static final class Transport implements NodeReconfigurable {

        final Map<String, String> states = new TreeMap<>();
        final Set<String> everOpen = new HashSet<>();
        boolean isKnown;

        @Override
        public boolean owns(String key) {
            return StoredListeners.isOfListeners(key) || key.equals("max.connections");
        }

        @Override
        public boolean isReloadable(String key) {
            return key.contains(".ssl.");
        }

        @Override
        public boolean hasWaitingListener() {
            return !states.values().stream().allMatch(OPEN::equals);
        }

        @Override
        public void known(NodeConfig now) {
            isKnown = true;
        }

        @Override
        public PreparedChange prepare(ConfigChange change) {
            if (change.keys().contains("max.connections")) {
                throw new ConfigException("refused");
            }
            return PreparedChange.of(() -> {
                states.clear();
                for (Endpoint endpoint : change.after().listeners(Role.BROKER)) {
                    String state = change.outdatedListeners().getOrDefault(endpoint.listener(), OPEN);
                    states.put(endpoint.listener(), state);
                    if (state.equals(OPEN)) {
                        everOpen.add(endpoint.listener());
                    }
                }
            });
        }
    }
}
