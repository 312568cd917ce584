package io.gregor.shell.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.shared.secrets.PluginKeys;
import io.gregor.shell.internal.command.Caller;
import io.gregor.testing.FakeNodeConfig;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConfigEditTest {
    private static final String THREADS = "num.io.threads";
    private static final String NETWORK = "num.network.threads";
    private static final String OF_LISTENER = "listener.name.external.num.network.threads";

    @Test
    void storesAValueThatIsNotInEffect() {
        assertThat(edit(Map.of(), Map.of()).want(THREADS, "16").values()).containsExactly(Map.entry(THREADS, "16"));
    }

    @Test
    void storesNothingForAValueInEffect() {
        assertThat(edit(Map.of(), Map.of()).want(THREADS, "8").isEmpty()).isTrue();
        assertThat(edit(Map.of(THREADS, "16"), Map.of()).want(THREADS, "16").isEmpty())
                .isTrue();
    }

    @Test
    void deletesItsOwnValueWhenTheFilesOrTheClustersIsWanted() {
        Map<String, String> deleted = new HashMap<>();
        deleted.put(THREADS, null);

        assertThat(edit(Map.of(THREADS, "16"), Map.of()).want(THREADS, "8").values())
                .isEqualTo(deleted);
        assertThat(edit(Map.of(THREADS, "16"), Map.of(THREADS, "12"))
                        .want(THREADS, "12")
                        .values())
                .isEqualTo(deleted);
    }

    @Test
    void keepsItsOwnValueAgainstTheClusters() {
        assertThat(edit(Map.of(), Map.of(THREADS, "12")).want(THREADS, "8").values())
                .containsExactly(Map.entry(THREADS, "8"));
    }

    @Test
    void takesAListenersValueFromTheKeyOfAllListeners() {
        assertThat(edit(Map.of(), Map.of()).want(OF_LISTENER, "3").isEmpty()).isTrue();
        assertThat(edit(Map.of(NETWORK, "6"), Map.of()).want(OF_LISTENER, "3").values())
                .containsExactly(Map.entry(OF_LISTENER, "3"));
    }

    @Test
    void proposesInTheNameOfTheCaller() {
        ConfigEdit edit = edit(Map.of(THREADS, "16"), Map.of()).delete(THREADS).delete(NETWORK);

        Proposal proposal = edit.proposal(new Caller("jane"), true);

        assertThat(proposal.who()).isEqualTo("jane");
        assertThat(proposal.source()).isEqualTo("shell");
        assertThat(proposal.isDryRun()).isTrue();
        assertThat(proposal.values()).containsOnlyKeys(THREADS).containsValue(null);
    }

    @Test
    void showsValuesBeforeAndAfterButNoSecrets() {
        ConfigEdit edit = edit(Map.of(), Map.of(THREADS, "12"))
                .want(THREADS, "16")
                .set("ssl.keystore.password", "s3cret")
                .set("nobody.knows", "3")
                .set("nobody.knows.secret", "s3cret");

        assertThat(edit.preview().text().lines().map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "KEY CHANGE STORED",
                        "nobody.knows (none) -> [hidden] set for this node",
                        "nobody.knows.secret (none) -> [hidden] set for this node",
                        "num.io.threads 12 -> 16 set for this node",
                        "ssl.keystore.password (none) -> [hidden] set for this node");
    }

    @Test
    void showsOfListsOnlyWhatComesAndGoes() {
        assertThat(ConfigEdit.difference("a,b,c", "a, c,d")).isEqualTo("-b +d");
        assertThat(ConfigEdit.difference("a", "a,b")).isEqualTo("+b");
        assertThat(ConfigEdit.difference("(none)", "a,b")).isEqualTo("(none) -> a,b");
        assertThat(ConfigEdit.difference("8", "16")).isEqualTo("8 -> 16");
    }

    private static ConfigEdit edit(Map<String, String> ofNode, Map<String, String> ofCluster) {
        Map<String, String> now = new HashMap<>(ofCluster);
        now.putAll(ofNode);
        return new ConfigEdit(
                new CurrentSettings(
                        FakeNodeConfig.of(now), FakeNodeConfig.of(Map.of()), ofNode, ofCluster, PluginKeys.NONE),
                Scope.NODE);
    }
}
