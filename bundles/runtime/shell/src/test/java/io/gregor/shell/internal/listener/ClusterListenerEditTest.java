package io.gregor.shell.internal.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.shared.listener.LayoutChange;
import io.gregor.shared.secrets.PluginKeys;
import io.gregor.shell.internal.config.ConfigEdit;
import io.gregor.shell.internal.config.CurrentSettings;
import io.gregor.testing.FakeNodeConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterListenerEditTest {
    private static final String EXT = "cluster.listener.ext.";
    private static final FakeNodeConfig FILE =
            FakeNodeConfig.of(Map.of("listeners", "PLAINTEXT://b1:9092,CONTROLLER://b1:9093"));
    private static final BrokerReport BROKER = new BrokerReport(
            List.of(new BrokerReport.Listener(
                    "PLAINTEXT", "PLAINTEXT", null, "b1", 9092, "b1:9092", "open", 3, 0, "file", List.of())),
            List.of("PLAINTEXT"),
            List.of(),
            Map.of());

    private Map<String, String> defaults = Map.of();

    @Test
    void keepsThePlaceholdersAndMovesTheAdvertisedPortAlong() {
        store(edit("ext").add("0.0.0.0:{9100+node}", Optional.of("ssl"), Optional.of("{host}:{9100+node}"), Map.of()));

        store(edit("ext").change(Map.of("port", "{9200+node}")));

        assertThat(defaults)
                .containsOnly(
                        Map.entry(EXT + "address", "0.0.0.0:{9200+node}"),
                        Map.entry(EXT + "advertised", "{host}:{9200+node}"),
                        Map.entry(EXT + "protocol", "SSL"));
    }

    @Test
    void aRemovalStaysStoredOnlyIfABrokerMayHaveTheListenerItself() {
        store(edit("ext").add("{host}:9094", Optional.of("SSL"), Optional.empty(), Map.of("max.connections", "5")));

        assertThat(edit("ext").remove(false).change().after().cluster()).isEmpty();
        assertThat(edit("ext").remove(true).change().after().cluster())
                .containsOnly(Map.entry(EXT + "address", "removed"));
        assertThat(edit("plaintext").remove(false).values())
                .containsOnly(Map.entry("cluster.listener.plaintext.address", "removed"));
    }

    @Test
    void aNewListenerInheritsNoSettingOfAFormerOne() {
        defaults = Map.of(EXT + "ssl.client.auth", "none");

        store(edit("ext").add("{host}:9094", Optional.of("SSL"), Optional.empty(), Map.of()));

        assertThat(defaults).containsOnlyKeys(EXT + "address", EXT + "protocol");
    }

    @Test
    void aListenerOfTheFilesTakesSettingsAndIsTakenOverOnlyAsItIs() {
        assertThat(edit("plaintext")
                        .change(Map.of("max.connections", "5"))
                        .change()
                        .inKafkasKeys())
                .containsOnly(Map.entry("listener.name.plaintext.max.connections", "5"));
        assertThatThrownBy(() -> edit("plaintext").change(Map.of("port", "1")))
                .hasMessageContaining("listener:add PLAINTEXT");
        assertThatThrownBy(() -> ListenerOperation.plan(takeOver("{host}:1")))
                .hasMessageContaining("as PLAINTEXT://b1:9092");
        assertThat(ListenerOperation.plan(takeOver("{host}:9092"))).containsEntry("PLAINTEXT", "b1:9092");
        assertThat(takeOver("{host}:9092").inKafkasKeys()).isEmpty();
    }

    @Test
    void oneNodeTakesNoPlaceholderAndCannotRemoveTheClustersListener() {
        assertThatThrownBy(() -> new ListenerEdit(current(), "ext")
                        .add("{host}:1", Optional.of("SSL"), Optional.empty(), Map.of()))
                .hasMessageContaining("has a placeholder: add --cluster");

        store(edit("ext").add("{host}:9094", Optional.of("SSL"), Optional.empty(), Map.of()));

        assertThatThrownBy(() -> new ListenerEdit(current(), "ext").remove())
                .hasMessageContaining("belongs to the cluster");
    }

    private LayoutChange takeOver(String address) {
        return edit("plaintext")
                .add(address, Optional.empty(), Optional.empty(), Map.of())
                .change();
    }

    private ClusterListenerEdit edit(String name) {
        return new ClusterListenerEdit(current(), name, List.of(BROKER));
    }

    private CurrentSettings current() {
        return new CurrentSettings(FILE, FILE, Map.of(), defaults, PluginKeys.NONE);
    }

    private void store(ConfigEdit edit) {
        defaults = edit.change().after().cluster();
    }
}
