package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Requester;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServingOrderTest {
    @TempDir
    Path home;

    private FelixHome node;
    private Path deploy;

    @BeforeEach
    void deployTwoVersions() throws Exception {
        node = new FelixHome(home);
        deploy = home.resolve("deploy");
        node.drop("a-1.9.jar", "a", "1.9.0");
        node.drop("a-1.10.jar", "a", "1.10.0");
    }

    @AfterEach
    void stop() throws Exception {
        node.stop();
    }

    @Test
    void newTimesAndNamesChangeNothingAtAStart() throws Exception {
        node.stop();
        Files.move(deploy.resolve("a-1.9.jar"), deploy.resolve("z.jar"));
        Files.setLastModifiedTime(
                deploy.resolve("z.jar"), FileTime.from(Instant.now().plus(Duration.ofDays(1))));
        node.start();

        assertThat(serving()).isEqualTo("1.10.0");
    }

    @Test
    void aVersionThatWasDeletedStaysBehindIfARestoreBringsItBack() throws Exception {
        Files.copy(deploy.resolve("a-1.10.jar"), home.resolve("backup"));
        node.delete("a-1.10.jar");
        node.stop();
        Files.copy(home.resolve("backup"), deploy.resolve("a-1.10.jar"));

        node.start();
        assertThat(serving()).isEqualTo("1.9.0");
        node.restart();
        assertThat(serving()).isEqualTo("1.9.0");
    }

    @Test
    void unknownContentWinsAtAStartWhateverItsTimeIs() throws Exception {
        node.drop("a-0.jar", "a", "0.1.0");
        Path record = home.resolve("serving.json");
        node.stop();
        Files.writeString(
                record,
                Files.readString(record)
                        .replaceFirst("\"a-0.jar\":\\{[^}]*},", "")
                        .replace("\"order\":1", "\"order\":3"));

        node.start();

        assertThat(serving()).isEqualTo("0.1.0");
    }

    @Test
    void aNewStampWithTheSameContentRestartsNothingButOtherContentTakesEffect() throws Exception {
        Path latest = deploy.resolve("a-1.10.jar");
        PluginBundle before = node.deployment.shown().stream()
                .filter(one -> one.file().equals(latest))
                .findFirst()
                .orElseThrow();
        node.deployment.mayHaveChanged(latest);
        node.settle();
        assertThat(node.deployment.serving(before.name())).isSameAs(before);

        node.deployment.mayHaveChanged(Files.write(latest, Files.readAllBytes(deploy.resolve("a-1.9.jar"))));
        node.settle();
        assertThat(serving()).isEqualTo("1.9.0");
    }

    private static FileTime changed(Path file) throws IOException {
        return (FileTime) Files.getAttribute(file, "unix:ctime");
    }

    @Test
    void aRestoreChangesNothingWhileTheNodeRunsButATouchDeploysAgain() throws Exception {
        Path older = deploy.resolve("a-1.9.jar");
        node.deployment.changed(Files.setLastModifiedTime(older, FileTime.fromMillis(1_000)));
        node.settle();
        assertThat(serving()).isEqualTo("1.10.0");

        Path latest = deploy.resolve("a-1.10.jar");
        await().until(() -> changed(Files.setLastModifiedTime(older, FileTime.from(Instant.now())))
                        .compareTo(changed(latest))
                > 0);
        node.deployment.changed(older);
        node.restart();
        assertThat(serving()).isEqualTo("1.9.0");
    }

    @Test
    void aDamagedRecordDoesNotStopTheStart() throws Exception {
        Files.writeString(home.resolve("serving.json"), "{}");

        node.restart();

        assertThat(node.rows()).hasSize(2);
    }

    @Test
    void theServingVersionIsNotRemovedIfThePreviousOneDoesNotStart() throws Exception {
        node.present.add("old");
        node.drop("b-1.jar", "b", 1, "Needs: old");
        node.drop("b-2.jar", "b", 2);
        node.present.clear();

        assertThat(remove().text()).contains("nothing was removed", "plugin=b 1.0.0", "waits for its configuration");
        assertThat(node.rows()).contains("b 2.0.0 LIVE", "b 1.0.0 BEHIND");

        node.present.add("old");
        assertThat(remove().text()).contains("now=b 1.0.0");
    }

    private Plugins.Outcome remove() {
        CompletableFuture<Plugins.Outcome> outcome = new CompletableFuture<>();
        node.deployment.remove("b", Requester.inShell("ann"), false, outcome);
        node.settle();
        return outcome.getNow(null);
    }

    private String serving() {
        return node.deployment.serving("a").version();
    }

    @Test
    void aSourceThatIsBuiltAgainForANewReleaseIsNotBehindItsLastBundle() {
        ServingOrder order = new ServingOrder(home.resolve("of-an-upgrade.json"));
        Path source = deploy.resolve("Hello.java");

        long ofBundle = order.ofEarlier(source, "same", 200);

        assertThat(order.found(source, "same", 100)).isEqualTo(ofBundle);
        assertThat(order.found(source, "edited", 100)).isGreaterThan(ofBundle);
    }
}
