package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.change.LiveConfig.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.network.ListenerName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TouchedListenersTest {

    private static final String PLAINTEXT = "PLAINTEXT=PLAINTEXT://10.0.0.2:9092";
    private static final String OLD = "OLD=PLAINTEXT://10.0.0.2:9091";
    private static final String EXT = "EXT=SSL://10.0.0.2:9094";
    private static final String MOVED = ListenerNode.FILE.replace("10.0.0.2:9092", "10.0.0.7:9092");
    private static final String ADD = "node.listener.ext=SSL://10.0.0.2:9094";

    @TempDir
    Path home;

    private ListenerNode node;

    @BeforeEach
    void start() {
        node = new ListenerNode(home);
    }

    @Test
    void theFileRulesTheOtherListenersAtAStart() {
        node.shell(ADD, "node.listener.old=removed");

        node.restart(MOVED);

        assertThat(node.listeners()).containsOnly("PLAINTEXT=PLAINTEXT://10.0.0.7:9092", EXT);
        assertThat(node.rig.stored().node())
                .containsEntry("listeners", "PLAINTEXT://10.0.0.7:9092,EXT://10.0.0.2:9094");
        assertThat(node.warnings()).isEmpty();
        assertThat(node.rig.journal.entries()).hasSize(1);
    }

    @Test
    void aNewValueOfAVariableAppliesAtAReloadAndIsStoredResolved() throws IOException {
        String advertised = "advertised.listeners=PLAINTEXT://${dir:" + home + ":host}:9092";
        Files.writeString(home.resolve("host"), "pod-a");
        node.restart(advertised);
        node.shell(ADD);

        Files.writeString(home.resolve("host"), "pod-b");

        assertThat(node.reload(advertised).overridden()).isEmpty();
        assertThat(node.listeners()).contains(PLAINTEXT + " advertised=pod-b:9092", EXT);
        assertThat(node.rig.stored().node())
                .containsEntry("advertised.listeners", "PLAINTEXT://pod-b:9092,EXT://10.0.0.2:9094");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SSL://${dir:/etc:hostname}:1",
                "SSL://a:1,OPEN://a:2",
                "TLS://a:1",
                "a:1",
                "SSL://a:1 advertised=${a:b}:1"
            })
    void storedTextIsNeitherResolvedNorMoreThanOneListener(String text) {
        assertThat(node.shell("node.listener.ext=" + text).error().message())
                .contains(
                        text.contains("${") ? "must not refer to a config provider" : "listener=EXT cannot be applied");
    }

    @Test
    void anUndoWorksAfterOtherListenersHaveChangedAndLeavesNothingStored() {
        Outcome added = node.shell(ADD);
        Outcome removed = node.shell("node.listener.old=removed");
        node.reload(MOVED);

        node.undo(added);
        assertThat(node.listeners()).containsOnly("PLAINTEXT=PLAINTEXT://10.0.0.7:9092");

        node.undo(removed);
        assertThat(node.rig.stored()).isEqualTo(StoredValues.NONE);
    }

    @Test
    void wholeListsKeepTheirMeaningBesideATouchedListener() {
        StoredValues whole = new StoredValues(Map.of(), Map.of("listeners", "PLAINTEXT://10.0.0.2:9092"));
        node.start(whole);
        Outcome added = node.shell(ADD);

        node.restart(MOVED);
        assertThat(node.listeners()).containsOnly(PLAINTEXT, EXT);

        node.undo(added);
        assertThat(node.rig.stored()).isEqualTo(whole);
    }

    @Test
    void aListThatKafkasToolSetsCountsWholeAndKeepsItsSpelling() {
        node.shell(ADD);

        node.admin("listeners=ext://10.0.0.2:9095, PLAINTEXT://10.0.0.2:9092");
        node.restart(MOVED);

        assertThat(node.listeners()).containsOnly(PLAINTEXT, "EXT=SSL://10.0.0.2:9095");
        assertThat(node.rig.stored().node())
                .containsEntry("listeners", "ext://10.0.0.2:9095, PLAINTEXT://10.0.0.2:9092");
    }

    @Test
    void deletingTheListReturnsToTheFileAndCanBeUndone() {
        node.shell(ADD);

        Outcome deleted = node.admin("-listeners");
        assertThat(node.rig.stored()).isEqualTo(StoredValues.NONE);

        node.undo(deleted);
        assertThat(node.listeners()).containsOnly(PLAINTEXT, OLD, EXT);
    }

    @Test
    void aListenerThatAnOlderReleaseHasRemovedStaysRemoved() {
        node.shell(ADD);

        node.start(node.rig.stored().with(Scope.NODE, ReconfigurationRig.map("-listeners", "-" + ListenerNode.MAP)));

        assertThat(node.listeners()).containsOnly(PLAINTEXT, OLD);
    }

    @Test
    void aFileThatTakesAStoredPortIsNotReloadedAndLosesOnlyThatListenerAtAStart() {
        node.shell(ADD, "node.listener.web=SSL://10.0.0.2:9095");
        String clashing = ListenerNode.FILE.replace("9091", "9095");

        assertThat(node.reload(clashing).outcome().error().message())
                .contains("listener=WEB", "port=9095", "listener=OLD");

        node.restart(clashing);
        assertThat(node.listeners()).containsOnly(PLAINTEXT, "WEB=SSL://10.0.0.2:9095", EXT);
        assertThat(node.warnings()).singleElement().asString().contains("listener=OLD cannot be applied");

        node.reload();
        assertThat(node.listeners()).contains(OLD, "WEB=SSL://10.0.0.2:9095");
        assertThat(node.rig.values.notApplied()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReloadOfStoresAsksTheProviderAgain(boolean isInFile) throws IOException {
        String reference = ListenerNode.KEY + "=${dir:" + home + ":key}";
        Files.writeString(home.resolve("key"), "first");
        if (isInFile) {
            node.restart(reference);
        } else {
            node.shell(reference);
        }
        Files.writeString(home.resolve("key"), "renewed");

        new StoresReload(node.rig.values, new ListenerName("OLD"), true).run();
        assertThat(node.transport.has).doesNotContainValue("renewed");

        new StoresReload(node.rig.values, new ListenerName("OLD"), false).run();
        assertThat(node.transport.has).containsEntry(ListenerNode.KEY, "renewed");
    }
}
