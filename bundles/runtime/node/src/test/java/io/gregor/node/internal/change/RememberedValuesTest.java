package io.gregor.node.internal.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.node.internal.config.NodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RememberedValuesTest {
    private static final String PASSWORD = "listener.name.controller.ssl.key.password";
    private static final String LIMIT = "listener.name.controller.max.connections";
    private static final String MOVED = "listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9193";

    @TempDir
    Path home;

    private Path file;
    private FakePart part;
    private ReconfigurationRig rig;

    @BeforeEach
    void run() throws IOException {
        file = Files.createDirectory(home.resolve("data")).resolve(RememberedValues.FILE_NAME);
        start();
        rig.seen(StoredValues.NONE);
    }

    @Test
    void aDefaultOnTrialIsRememberedOnlyOnceItIsStored() {
        rig.reconfiguration.tryDefaults(Map.of(LIMIT, "70"));
        assertThat(part.has).containsKey(LIMIT);
        assertThat(file).doesNotExist();

        rig.change(Scope.CLUSTER, LIMIT + "=70");
        rig.reconfiguration.tryDefaults(Map.of());
        assertThat(file).content().contains(LIMIT + "=70");
    }

    @Test
    void aStartingNodeHasItsNewPasswordBeforeItReadsTheLog() throws IOException {
        rig.change(Scope.NODE, PASSWORD + "=sésame", "max.connections=70");

        start();

        assertThat(part.has).isEqualTo(Map.of(PASSWORD, "sésame"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void aStartingControllerHasItsNewPortBeforeItReadsTheLog() {
        rig.change(Scope.NODE, MOVED);

        start();

        assertThat(part.has.get("listeners")).asString().contains(":9193");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listener.name.controller.gregor.authenticator=token",
                "listener.name.tools.gregor.channel.layer=noise",
                "listener.name.admin.ssl.client.auth=required",
                "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,TOOLS:SSL,ADMIN:SSL"
            })
    void aStartingControllerHasTheSecurityOfEachListenerBeforeItReadsTheLog(String assignment) {
        String key = assignment.substring(0, assignment.indexOf('='));
        NodeFile node = NodeFile.combined(home)
                .with(
                        "controller.listener.names=CONTROLLER,TOOLS,ADMIN",
                        "listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093,TOOLS://127.0.0.1:9094,"
                                + "ADMIN://127.0.0.1:9095",
                        "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,TOOLS:PLAINTEXT,ADMIN:SSL");
        start(node, key);
        rig.seen(StoredValues.NONE.with(Scope.NODE, ReconfigurationRig.map(assignment)));

        start(node, key);

        assertThat(part.has).containsKey(key);
    }

    @Test
    void theLogOverridesTheCopy() {
        rig.change(Scope.NODE, MOVED);
        start();

        rig.seen(StoredValues.NONE);

        assertThat(part.has.get("listeners")).asString().contains(":9093");
        assertThat(file).doesNotExist();
    }

    @Test
    void otherListenersNeedNoFile() {
        rig.change(Scope.NODE, "listeners=PLAINTEXT://127.0.0.1:9192,CONTROLLER://127.0.0.1:9093");

        assertThat(part.has).containsKey("listeners");
        assertThat(file).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.listeners=\\uZZ", "node.listeners=nonsense"})
    void aDamagedFileLeavesTheStaticValues(String content) throws IOException {
        Files.writeString(file, content);

        start();

        assertThat(part.has).isEmpty();
    }

    private void start(NodeFile node, String key) {
        part = new FakePart(key);
        rig = new ReconfigurationRig(home, node);
        rig.add(part);
    }

    private void start() {
        part = new FakePart(PASSWORD, LIMIT, "listeners", "max.connections");
        rig = new ReconfigurationRig(
                home,
                NodeFile.combined(home)
                        .with(
                                "listener.security.protocol.map=CONTROLLER:SSL,PLAINTEXT:PLAINTEXT",
                                "controller.quorum.voters=",
                                "controller.quorum.bootstrap.servers=127.0.0.1:9093"));
        rig.add(part);
    }
}
