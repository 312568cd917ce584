package io.gregor.plugins.internal.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.RequestHandler;
import io.gregor.internal.plugin.Plugins.State;
import io.gregor.internal.plugin.ServingState;
import io.gregor.plugins.internal.FakeFramework;
import io.gregor.plugins.internal.FakeFramework.Stub;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.BundleSwitch;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.Bundle;

/** A jar in {@code deploy/} on its way through the switch. */
class VersionSelectorTest {
    private FakeFramework node;
    private Stub stock;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        node = new FakeFramework(home);
        stock = node.stock();
    }

    @Test
    void aReadyJarIsKeptAtOnce() throws IOException {
        Stub plugin = node.next(FakeFramework.NAME);

        deploy(plugin);

        assertThat(node.published)
                .containsExactly(Map.of(plugin.id, ServingState.STAGED), Map.of(stock.id, ServingState.REPLACED));
        assertThat(shown().state()).isEqualTo(State.LIVE);
        assertThat(node.journal).singleElement().asString().startsWith("APPLIED applied: ");
    }

    @Test
    void theStockBundleServesAgainWhenTheJarIsDeleted() throws IOException {
        Stub plugin = node.next(FakeFramework.NAME);
        Path jar = deploy(plugin);
        node.drain();
        assertThat(stock.state).isEqualTo(Bundle.RESOLVED);

        node.deployment.gone(jar);

        assertThat(stock.state).isEqualTo(Bundle.ACTIVE);
        assertThat(node.published).last().isEqualTo(Map.of(plugin.id, ServingState.REMOVED));
    }

    @Test
    void aReplacementServesWhenItBecomesReady() throws IOException {
        Stub plugin = node.next(FakeFramework.NAME);
        plugin.waitForService();
        deploy(plugin);
        assertThat(plugin.serving()).isEqualTo(ServingState.STAGED);
        assertThat(shown().state()).isEqualTo(State.WAITING);

        plugin.becomeReady();
        node.deployment.poll();

        assertThat(node.published).last().isEqualTo(Map.of(stock.id, ServingState.REPLACED));
    }

    @Test
    void aReplacementThatIsNeverReadyIsRefusedButNotWhileTheNodeStarts() throws IOException {
        node.isNodeReady = false;
        Stub plugin = node.next(FakeFramework.NAME);
        plugin.waitForService();
        deploy(plugin);
        node.time.sleep(BundleSwitch.READY_LIMIT_MS);
        node.isNodeReady = true;
        node.deployment.poll();
        assertThat(shown().state()).isEqualTo(State.WAITING);

        node.time.sleep(BundleSwitch.READY_LIMIT_MS);
        node.deployment.poll();

        assertRefused(plugin, "component=Handler waits for");
    }

    @Test
    void aJarThatFailsToStartIsRefused() throws IOException {
        Stub plugin = node.next(FakeFramework.NAME);
        plugin.failToStart();

        deploy(plugin);

        assertRefused(plugin, "its activator threw");
    }

    @Test
    void aHandlerThatDoesNotOutrankTheDistributionsIsNotLive() throws IOException {
        deploy(node.next("com.example"));

        assertThat(shown().state()).isEqualTo(State.WAITING);
        assertThat(shown().reason()).contains("it does nothing", "api.key=0", "service.ranking:Integer=100");
    }

    @Test
    void aVersionThatDoesNothingReplacesNoneThatWorks() throws IOException {
        Stub working = node.next("com.example");
        working.offerOnly(RequestHandler.class.getName(), 10_000);
        deploy(working);

        deploy(node.next("com.example"));

        assertThat(node.deployment.serving("com.example").bundleId()).isEqualTo(working.id);
        assertThat(node.journal).last().asString().contains("REFUSED", "it does nothing");
    }

    @Test
    void aPluginThatReplacesNothingMayWaitWithoutLimit() throws IOException {
        Stub plugin = node.next("com.example");
        plugin.offerOnly(RequestHandler.class.getName(), 10_000);
        plugin.waitForService();
        deploy(plugin);

        node.time.sleep(BundleSwitch.READY_LIMIT_MS);
        node.deployment.poll();

        assertThat(plugin.serving()).isEqualTo(ServingState.LIVE);
        assertThat(shown().state()).isEqualTo(State.WAITING);
        plugin.becomeReady();
        node.deployment.poll();
        assertThat(shown().state()).isEqualTo(State.LIVE);
    }

    @Test
    void anEarlierVersionThatGetsItsLibraryServesUntilTheLaterOneHasItsConfiguration() throws IOException {
        Stub later = deployUnresolvedAndUnconfigured();
        Stub library = node.next("com.library");
        Stub earlier = example();

        deploy(library);
        node.drain();

        assertThat(node.deployment.serving("com.example").bundleId()).isEqualTo(earlier.id);
        assertThat(later.serving()).isEqualTo(ServingState.STAGED);
        assertThat(shown().reason()).contains("waits for its configuration");
        later.becomeReady();
        node.deployment.poll();
        assertThat(node.deployment.serving("com.example").bundleId()).isEqualTo(later.id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEarlierVersionThatCannotServeEitherDoesNotInterruptTheLaterOne(boolean isFailing) throws IOException {
        Stub later = deployUnresolvedAndUnconfigured();
        Stub library = node.next("com.library");
        Stub earlier = example();
        if (isFailing) {
            earlier.failToStart();
        } else {
            earlier.waitForConfiguration();
        }
        node.published.clear();

        deploy(library);
        node.drain();

        assertThat(node.published)
                .anyMatch(states -> states.containsKey(earlier.id))
                .noneMatch(states -> states.containsKey(later.id));
        assertThat(earlier.state).isEqualTo(Bundle.UNINSTALLED);
    }

    /** Deploys a version that lacks a package, and returns a later one that lacks its configuration. */
    private Stub deployUnresolvedAndUnconfigured() throws IOException {
        Stub earlier = example();
        earlier.failToStart();
        deploy(earlier);
        shown().broken(
                        new RefusedChangeException("package missing", "deploy it", "com.library"),
                        node.time.milliseconds());
        Stub later = example();
        later.waitForConfiguration();
        deploy(later);
        assertThat(node.deployment.serving("com.example").bundleId()).isEqualTo(later.id);
        return later;
    }

    private Stub example() {
        Stub plugin = node.next("com.example");
        plugin.offerOnly(RequestHandler.class.getName(), 10_000);
        return plugin;
    }

    private Path deploy(Stub plugin) throws IOException {
        Path jar = node.jar(plugin);
        node.deployment.changed(jar);
        return jar;
    }

    private PluginBundle shown() {
        return node.deployment.shown().get(0);
    }

    private void assertRefused(Stub plugin, String reason) {
        assertThat(shown().state()).isEqualTo(State.BROKEN);
        assertThat(plugin.state).isEqualTo(Bundle.UNINSTALLED);
        assertThat(node.published).noneMatch(states -> states.containsKey(stock.id));
        assertThat(node.journal)
                .singleElement()
                .asString()
                .startsWith("REFUSED refused: ")
                .contains(reason);
    }
}
