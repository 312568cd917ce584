package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HiddenEditsTest {

    @TempDir
    Path home;

    private ListenerNode node;

    @BeforeEach
    void start() {
        node = new ListenerNode(home);
    }

    @Test
    void aValueThatOverridesTheFileOnPurposeIsNoHiddenEdit() {
        node.restart("log.retention.hours=24");
        node.shell("log.retention.hours=48", "node.listener.old=removed");

        node.restart("log.retention.hours=24");

        assertThat(node.warnings()).isEmpty();
    }

    @Test
    void anEditBeneathASynonymIsReportedAtEachStartUntilTheWayOutIsTaken() {
        node.shell("log.retention.ms=1000");

        node.restart("log.retention.hours=24");
        node.restart("log.retention.hours=24");
        assertThat(node.warnings())
                .singleElement()
                .asString()
                .contains("hides an edit of key=log.retention.hours", "config:unset log.retention.ms");

        node.shell("-log.retention.ms");
        assertThat(node.warnings()).isEmpty();
    }

    @Test
    void aFileThatAgreesOrANewerStoredValueEndsTheWarning() {
        node.shell("log.retention.hours=48");
        node.reload("log.retention.hours=48");
        assertThat(node.warnings()).isEmpty();

        node.reload("log.retention.hours=24");
        assertThat(node.warnings()).hasSize(1);

        node.shell("log.retention.hours=72");
        assertThat(node.warnings()).isEmpty();
    }

    @Test
    void aDeletedLineIsReportedOnlyUntilTheNodeStops() {
        node.restart("log.retention.hours=24");
        node.shell("log.retention.hours=48");

        node.restart();
        assertThat(node.warnings()).hasSize(1);

        node.restart();
        assertThat(node.warnings()).isEmpty();
    }

    @Test
    void aTouchedListenerThatTheFileDropsIsReportedWhileItStaysOpen() {
        String without = "listeners=PLAINTEXT://10.0.0.2:9092";
        node.shell("node.listener.old=PLAINTEXT://10.0.0.2:9191");

        assertThat(node.reload(without).overridden()).containsOnlyKeys("listener=OLD");
        node.restart(without);

        assertThat(node.warnings())
                .singleElement()
                .asString()
                .contains("listener=OLD", ":9191", "config:unset node.listener.old");
    }

    @Test
    void anAddressThatAnOlderReleaseHasFrozenIsReportedAtTheFirstStart() throws IOException {
        Files.delete(home.resolve("config-digests.properties"));

        node.start(new StoredValues(Map.of(), Map.of("listeners", "PLAINTEXT://10.0.0.9:9092")));

        assertThat(node.warnings()).singleElement().asString().contains("listener=PLAINTEXT", "config:unset listeners");
    }

    @Test
    void aHostThatTheClustersListenerFollowsIsNoHiddenEdit() {
        String moved = ListenerNode.FILE.replace("10.0.0.2:9092", "10.0.0.7:9092");
        node.shell("cluster.listener.plaintext.address={host}:9192", "cluster.listener.plaintext.protocol=PLAINTEXT");

        node.restart(moved);
        assertThat(node.listeners()).contains("PLAINTEXT=PLAINTEXT://10.0.0.7:9192");
        assertThat(node.warnings()).isEmpty();

        node.restart(moved.replace(":9092", ":9292"));
        assertThat(node.warnings()).singleElement().asString().contains("hides an edit of listener=PLAINTEXT");
    }
}
