package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.shared.listener.ListenerLayout.Source;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The undo of a change of Kafka's lists gives each listener its earlier source back. */
class UndoneListsTest {

    private static final String[] OF_CLUSTER = {
        "cluster.listener.ext.address={host}:9094", "cluster.listener.ext.protocol=SSL"
    };
    private static final String OF_NODE = "node.listener.ext=SSL://10.0.0.2:9094";
    private static final String WITHOUT_OLD = "listeners=PLAINTEXT://10.0.0.2:9092,EXT://10.0.0.2:9094";
    private static final String MOVED = ListenerNode.FILE.replace("9091", "9081");

    @TempDir
    Path home;

    private ListenerNode node;

    @BeforeEach
    void start() {
        node = new ListenerNode(home);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEditOfTheFileAppliesAgain(boolean isOfCluster) {
        node.shell(isOfCluster ? OF_CLUSTER : new String[] {OF_NODE});
        StoredValues before = node.rig.stored();

        undo(node.admin(WITHOUT_OLD));

        assertThat(node.rig.stored()).isEqualTo(before);
        node.restart(MOVED);
        assertThat(node.listeners()).contains("OLD=PLAINTEXT://10.0.0.2:9081");
    }

    @Test
    void anEditThatTheListHasHiddenAppliesAtTheUndoAfterARestart() {
        node.shell(OF_CLUSTER);
        Outcome change = node.admin(WITHOUT_OLD);
        node.restart(MOVED);

        undo(change);

        assertThat(node.listeners()).contains("OLD=PLAINTEXT://10.0.0.2:9081");
    }

    @Test
    void aListThatAPersonHadStoredComesBackEvenIfItRepeatsTheFile() {
        node.start(StoredValues.NONE.with(Scope.NODE, ReconfigurationRig.map(ListenerNode.FILE)));
        node.shell(OF_CLUSTER);
        StoredValues before = node.rig.stored();

        undo(node.admin(WITHOUT_OLD));

        assertThat(node.rig.stored()).isEqualTo(before);
        assertThat(node.rig.values.layout().source("OLD")).isEqualTo(Source.LIST);
    }

    @Test
    void theNodesListenerThatWentWithADeletedListComesBack() {
        node.shell(OF_NODE);
        StoredValues before = node.rig.stored();

        undo(node.admin("-listeners"));

        assertThat(node.rig.stored()).isEqualTo(before);
    }

    @Test
    void theUndoCanBeUndone() {
        node.shell(OF_NODE);
        Outcome change = node.admin(WITHOUT_OLD);
        Map<String, String> changed = node.rig.values.layout().own();

        undo(undo(change));

        assertThat(node.rig.values.layout().own()).isEqualTo(changed);
    }

    @Test
    void aListThatWasSetThroughAControllerIsUndoneInTheSameWay() {
        node.shell(OF_CLUSTER);
        StoredValues before = node.rig.stored();
        node.rig.soon(() -> node.rig.seen(before.with(Scope.NODE, ReconfigurationRig.map(WITHOUT_OLD))));
        node.storeWhatIsSent();

        node.rig.undo(-1);
        node.storeWhatIsSent();

        assertThat(node.rig.stored()).isEqualTo(before);
    }

    @Test
    void aLaterChangeOfTheNodesListenerStays() {
        node.shell(OF_NODE);
        Outcome change = node.admin(WITHOUT_OLD);
        node.shell(OF_NODE + " advertised=outside:9094");

        undo(change);

        assertThat(node.listeners())
                .contains("OLD=PLAINTEXT://10.0.0.2:9091", "EXT=SSL://10.0.0.2:9094 advertised=outside:9094");
    }

    private Outcome undo(Outcome change) {
        Outcome undone = node.undo(change);
        assertThat(undone.error().isSuccess()).as("%s", undone.error()).isTrue();
        return undone;
    }
}
