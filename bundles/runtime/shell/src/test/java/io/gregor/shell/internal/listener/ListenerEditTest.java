package io.gregor.shell.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.secrets.PluginKeys;
import io.gregor.shell.internal.config.ConfigEdit;
import io.gregor.shell.internal.config.CurrentSettings;
import io.gregor.testing.FakeNodeConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListenerEditTest {
    private static final String LISTENERS = "listeners";
    private static final String ADVERTISED = "advertised.listeners";
    private static final String PROTOCOLS = "listener.security.protocol.map";
    private static final String BOTH = "PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093";
    private static final String MAPPED = "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT";

    private final Map<String, String> file = new HashMap<>(Map.of(LISTENERS, BOTH, PROTOCOLS, MAPPED));
    private final Map<String, String> dynamic = new HashMap<>();
    private Map<String, String> stored = Map.of();

    @Test
    void addsToWhatIsThereAndLeavesUnsetAdvertisedListenersUnset() {
        ConfigEdit edit = edit("external").add("127.0.0.1:9094", Optional.of("PLAINTEXT"), Optional.empty(), Map.of());

        assertThat(edit.change().inKafkasKeys())
                .containsOnly(
                        Map.entry(LISTENERS, BOTH + ",EXTERNAL://127.0.0.1:9094"),
                        Map.entry(PROTOCOLS, MAPPED.replace(",", ",EXTERNAL:PLAINTEXT,")));
    }

    @Test
    void advertisesAllBrokerListenersWhenOneHasAnotherAddress() {
        ConfigEdit edit = edit("PLAINTEXT2")
                .add("0.0.0.0:9094", Optional.of("plaintext"), Optional.of("broker1:19094"), Map.of());

        assertThat(edit.change().inKafkasKeys())
                .containsEntry(ADVERTISED, "PLAINTEXT://127.0.0.1:9092,PLAINTEXT2://broker1:19094");
    }

    @Test
    void addsToAdvertisedListenersThatAreSet() {
        file.put(ADVERTISED, "PLAINTEXT://broker1:9092");

        ConfigEdit edit = edit("EXTERNAL").add("10.0.0.1:9094", Optional.of("SSL"), Optional.empty(), Map.of());

        assertThat(edit.change().inKafkasKeys())
                .containsEntry(ADVERTISED, "PLAINTEXT://broker1:9092,EXTERNAL://10.0.0.1:9094");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:9094", "[::]:9094"})
    void refusesToAdvertiseEveryAddress(String address) {
        assertThatThrownBy(() -> edit("EXTERNAL").add(address, Optional.of("SSL"), Optional.empty(), Map.of()))
                .hasMessageContaining("cannot be advertised as " + address)
                .hasMessageContaining("--advertised");
    }

    @Test
    void bindsAControllerListenerWithoutAdvertisingIt() {
        file.put("controller.listener.names", "CONTROLLER,CONTROLLER2");
        file.put(ADVERTISED, "PLAINTEXT://broker1:9092");

        ConfigEdit edit = edit("CONTROLLER2").add(":9095", Optional.of("PLAINTEXT"), Optional.empty(), Map.of());

        assertThat(edit.change().inKafkasKeys()).containsOnlyKeys(LISTENERS, PROTOCOLS);
    }

    @Test
    void namesAControllersListenerAmongTheControllersAndForgetsItAgain() {
        file.put("controller.listener.names", "CONTROLLER");

        store(edit("CONTROLLER2").addForControllers(":9095", Optional.of("PLAINTEXT"), Optional.empty(), Map.of()));
        assertThat(dynamic).containsOnlyKeys(LISTENERS, PROTOCOLS, "controller.listener.names");
        assertThat(dynamic).containsEntry("controller.listener.names", "CONTROLLER,CONTROLLER2");

        store(edit("CONTROLLER2").remove());
        assertThat(dynamic).isEmpty();
    }

    @Test
    void writesAnUnsetProtocolMapOutWithTheControllersWhenOneNeedsMore() {
        file.remove(PROTOCOLS);

        ConfigEdit plain =
                edit("PLAINTEXT2").add("127.0.0.1:9094", Optional.of("PLAINTEXT"), Optional.empty(), Map.of());
        ConfigEdit secure = edit("SSL").add("127.0.0.1:9094", Optional.empty(), Optional.empty(), Map.of());

        assertThat(plain.change().inKafkasKeys().get(PROTOCOLS))
                .contains("CONTROLLER:PLAINTEXT", "PLAINTEXT2:PLAINTEXT", "SSL:SSL");
        assertThat(secure.change().inKafkasKeys().get(PROTOCOLS)).contains("CONTROLLER:PLAINTEXT", "SSL:SSL");
    }

    @Test
    void givesANewListenerItsOwnSettings() {
        ConfigEdit edit = edit("EXTERNAL")
                .add("127.0.0.1:9094", Optional.of("SSL"), Optional.empty(), Map.of("max.connections", "7"));

        assertThat(edit.change().inKafkasKeys()).containsEntry("listener.name.external.max.connections", "7");
    }

    @Test
    void neverGuessesASecurityProtocol() {
        assertThatThrownBy(() -> edit("EXTERNAL").add("127.0.0.1:9094", Optional.empty(), Optional.empty(), Map.of()))
                .hasMessageContaining("listener=EXTERNAL has no security protocol: give --protocol");
    }

    @Test
    void refusesAListenerThatIsThereAndOneThatIsNot() {
        assertThatThrownBy(() -> edit("plaintext").add("127.0.0.1:1", Optional.empty(), Optional.empty(), Map.of()))
                .hasMessageContaining("listener=PLAINTEXT is there already: PLAINTEXT://127.0.0.1:9092, listener:set");
        assertThatThrownBy(() -> edit("OTHER").remove())
                .hasMessageContaining("listener=OTHER is not there, there are PLAINTEXT, CONTROLLER");
        assertThatThrownBy(() -> edit("a.b")).hasMessageContaining("must be a name of letters");
    }

    @Test
    void forgetsWhatItAddedWhenTheListenerIsRemovedAgain() {
        store(edit("EXTERNAL")
                .add("0.0.0.0:9094", Optional.of("SSL"), Optional.of("broker1:9094"), Map.of("max.connections", "7")));
        assertThat(dynamic).hasSize(4);

        store(edit("EXTERNAL").remove());

        assertThat(dynamic).isEmpty();
    }

    @Test
    void storesTheRestWhenAListenerOfTheFileIsRemoved() {
        file.put(LISTENERS, BOTH + ",INTERNAL://127.0.0.1:9095");
        file.put(PROTOCOLS, MAPPED + ",INTERNAL:PLAINTEXT");
        file.put(ADVERTISED, "PLAINTEXT://broker1:9092,INTERNAL://127.0.0.1:9095");

        ConfigEdit edit = edit("INTERNAL").remove();

        assertThat(edit.change().inKafkasKeys())
                .containsOnly(Map.entry(LISTENERS, BOTH), Map.entry(ADVERTISED, "PLAINTEXT://broker1:9092"));
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:9092, 127.0.0.1:9192, moves along with what is bound",
        "broker1:9092, broker1:9092, stays if another address is advertised"
    })
    void changesTheAddress(String advertised, String advertisedAfter, String what) {
        file.put(ADVERTISED, "PLAINTEXT://" + advertised);

        store(edit("PLAINTEXT").change(Map.of("address", "127.0.0.1:9192")));

        assertThat(dynamic.get(LISTENERS)).contains("PLAINTEXT://127.0.0.1:9192");
        assertThat(dynamic.getOrDefault(ADVERTISED, file.get(ADVERTISED)))
                .as(what)
                .isEqualTo("PLAINTEXT://" + advertisedAfter);
    }

    @Test
    void changesTheAdvertisedAddress() {
        store(edit("PLAINTEXT").change(Map.of("advertised", "broker1:19092")));
        assertThat(dynamic).containsExactly(Map.entry(ADVERTISED, "PLAINTEXT://broker1:19092"));

        store(edit("PLAINTEXT").change(Map.of("advertised", "127.0.0.1:9092")));
        assertThat(dynamic).isEmpty();
    }

    @Test
    void changesProtocolAndOwnSettings() {
        ConfigEdit edit = edit("PLAINTEXT")
                .change(Map.of("protocol", "ssl", "listener.name.plaintext.ssl.client.auth", "required"));

        assertThat(edit.change().inKafkasKeys())
                .containsOnly(
                        Map.entry(PROTOCOLS, "CONTROLLER:PLAINTEXT,PLAINTEXT:SSL"),
                        Map.entry("listener.name.plaintext.ssl.client.auth", "required"));
        assertThatThrownBy(() -> edit("PLAINTEXT").change(Map.of("listener.name.other.x", "y")))
                .hasMessageContaining("another listener's");
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "localhost:", "localhost:70000", "local host:1", "x://y:1"})
    void refusesWhatIsNoAddress(String typed) {
        assertThatThrownBy(() -> edit("PLAINTEXT").change(Map.of("address", typed)))
                .hasMessageContaining("address=" + typed + " must be HOST:PORT");
    }

    @Test
    void movesThePortOrTheHostAlone() {
        assertThat(edit("PLAINTEXT").change(Map.of("port", "9192")).change().inKafkasKeys())
                .containsOnly(Map.entry(LISTENERS, BOTH.replace("9092", "9192")));
        assertThat(edit("PLAINTEXT")
                        .change(Map.of("host", "::1"))
                        .change()
                        .inKafkasKeys()
                        .get(LISTENERS))
                .contains("PLAINTEXT://[::1]:9092");
        assertThat(edit("PLAINTEXT").change(Map.of("port", "9092")).isEmpty()).isTrue();
    }

    @Test
    void theAdvertisedPortFollowsOnlyWhereItWasTheSame() {
        file.put(ADVERTISED, "PLAINTEXT://broker1:9092");
        assertThat(edit("PLAINTEXT").change(Map.of("port", "9192")).change().inKafkasKeys())
                .containsEntry(ADVERTISED, "PLAINTEXT://broker1:9192");

        file.put(ADVERTISED, "PLAINTEXT://broker1:19092");
        assertThat(edit("PLAINTEXT").change(Map.of("port", "9192")).change().inKafkasKeys())
                .containsOnlyKeys(LISTENERS);
    }

    @ParameterizedTest
    @CsvSource({
        "port, 70000, must be a number from 0 to 65535",
        "host, a:1, without a port",
        "prot, 9192, did you mean port?",
        "max.conections, 5, did you mean max.connections?",
        "colour, red, 'in full, as listener.name.plaintext.colour'",
        "listener.name.plaintext.port, 9192, listener:set PLAINTEXT port=",
        "num.io.threads, 8, config:set num.io.threads=",
        "gregor.http.listeners, x, is no setting of one listener"
    })
    void refusesWhatAListenerDoesNotHave(String key, String value, String reason) {
        assertThatThrownBy(() -> edit("PLAINTEXT").change(Map.of(key, value))).hasMessageContaining(reason);
    }

    @Test
    void takesTheKeysOfMechanismsAndThoseOfPluginsInFull() {
        store(edit("PLAINTEXT").change(Map.of("plain.sasl.jaas.config", "x", "listener.name.plaintext.shop.a", "1")));
        store(edit("PLAINTEXT").change(Map.of("shop.a", "2")));

        assertThat(dynamic)
                .containsOnly(
                        Map.entry("listener.name.plaintext.plain.sasl.jaas.config", "x"),
                        Map.entry("listener.name.plaintext.shop.a", "2"));
    }

    @Test
    void editsTheStoredListsEvenIfTheyAreNotInEffect() {
        String stored = BOTH + ",TLS://127.0.0.1:9094";
        dynamic.putAll(Map.of(LISTENERS, stored, PROTOCOLS, MAPPED + ",TLS:SSL"));
        CurrentSettings unapplied = new CurrentSettings(
                FakeNodeConfig.of(file), FakeNodeConfig.of(file), dynamic, Map.of(), PluginKeys.NONE);

        assertThat(new ListenerEdit(unapplied, "WEB")
                        .add("127.0.0.1:9095", Optional.of("SSL"), Optional.empty(), Map.of())
                        .change()
                        .inKafkasKeys())
                .containsOnly(
                        Map.entry(LISTENERS, stored + ",WEB://127.0.0.1:9095"),
                        Map.entry(PROTOCOLS, MAPPED + ",TLS:SSL,WEB:SSL"));
        assertThat(new ListenerEdit(unapplied, "TLS")
                        .change(Map.of("port", "9194"))
                        .change()
                        .after()
                        .expanded())
                .contains(
                        Map.entry(LISTENERS, BOTH + ",TLS://127.0.0.1:9194"),
                        Map.entry(PROTOCOLS, MAPPED + ",TLS:SSL"));
        assertThat(new ListenerEdit(unapplied, "TLS").remove().change().inKafkasKeys())
                .containsEntry(LISTENERS, null)
                .containsEntry(PROTOCOLS, null);
    }

    private ListenerEdit edit(String name) {
        Map<String, String> all = new HashMap<>(file);
        all.putAll(dynamic);
        return new ListenerEdit(
                new CurrentSettings(FakeNodeConfig.of(all), FakeNodeConfig.of(file), stored, Map.of(), PluginKeys.NONE),
                name);
    }

    private void store(ConfigEdit edit) {
        stored = edit.change().after().expanded();
        dynamic.clear();
        dynamic.putAll(stored);
        dynamic.keySet().removeIf(ListenerLayoutKeys::contain);
    }
}
