package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.RequestFilter;
import io.gregor.api.RequestHandler;
import io.gregor.internal.plugin.BundleUse;
import io.gregor.internal.plugin.ServingState;
import io.gregor.plugins.internal.FakeFramework;
import io.gregor.plugins.internal.FakeFramework.Stub;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;

class SideBySideTest {
    private static final String LAYER = "io.gregor.api.security.SecurityLayer";

    private FakeFramework node;
    private Stub old;
    private Stub fresh;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        node = new FakeFramework(home);
        old = node.stock();
    }

    @Test
    void newHandlersServeAllConnectionsWithTheOldOnesBehindThem() throws Exception {
        install().begin();

        assertThat(node.published)
                .containsExactly(Map.of(fresh.id, ServingState.STAGED), Map.of(fresh.id, ServingState.trial(100)));
    }

    @Test
    void aKeptVersionBelongsToTheDistributionAndTheOldOneIsUninstalled() throws Exception {
        SideBySide takeover = install();
        takeover.begin();

        takeover.keep();

        assertThat(node.published).last().isEqualTo(Map.of(old.id, ServingState.REPLACED));
        assertThat(node.deployment.serving(FakeFramework.NAME)).isSameAs(takeover.next());
        node.drain();
        assertThat(old.state).isEqualTo(Bundle.UNINSTALLED);
        assertThat(node.deployment.stock(FakeFramework.NAME).bundle()).isSameAs(fresh.bundle);
    }

    @Test
    void aWithheldVersionServesAgainWhenItIsKept() throws Exception {
        SideBySide takeover = install();
        takeover.begin();

        takeover.withhold();
        assertThat(node.published).last().isEqualTo(Map.of(fresh.id, ServingState.STAGED));

        takeover.keep();
        assertThat(node.published).last().isEqualTo(Map.of(old.id, ServingState.REPLACED));
    }

    @Test
    void aSecurityLayerReplacesTheOldOneAndCanGoBack() throws Exception {
        SideBySide takeover = installLayer();

        takeover.begin();

        assertThat(node.published).last().isEqualTo(Map.of(old.id, ServingState.REPLACED));
        node.drain();
        assertGoesBack(takeover);
    }

    @Test
    void refusesALayerThatAListenerDoesNotTake() throws Exception {
        SideBySide takeover = installLayer();
        node.parts.servingStates().add(new BundleUse() {
            @Override
            public long inUse(long bundleId) {
                return 0;
            }

            @Override
            public List<String> listenersOf(long bundleId) {
                return bundleId == old.id ? List.of("SSL") : List.of();
            }

            @Override
            public void servingStates(Map<Long, ServingState> states) {}
        });

        assertThatThrownBy(takeover::begin).hasMessage("it fails for listener=SSL");
        assertGoesBack(takeover);
    }

    @Test
    void refusesAVersionThatLacksAnApiKey() throws Exception {
        old.offerOnly(RequestHandler.class.getName(), 0, 1, 2);

        assertNeverServes(install(), "it does not serve api.key=1,2");
    }

    @Test
    void refusesAVersionThatLacksAService() throws Exception {
        old.offerOnly(RequestFilter.class.getName(), 0);

        assertNeverServes(install(), "it does not offer service=io.gregor.api.RequestFilter");
    }

    @Test
    void refusesAVersionThatFailsToStart() throws Exception {
        SideBySide takeover = install();
        fresh.failToStart();

        assertNeverServes(takeover, "its activator threw");
    }

    @Test
    void refusesAVersionThatIsNeverReady() throws Exception {
        SideBySide takeover = install();
        fresh.waitForService();

        assertNeverServes(takeover, "component=Handler waits for");
    }

    @Test
    void goesBackIfTheNodeStopsMeanwhile() throws Exception {
        SideBySide takeover = install();
        fresh.waitForService();
        node.after(1_000, node::stopNode);

        assertNeverServes(takeover, "the node stops");
    }

    @Test
    void aComponentOfAnotherRoleMayWaitInBothVersions() throws Exception {
        SideBySide takeover = install();
        old.waitForService();
        fresh.waitForService();

        takeover.begin();

        assertThat(fresh.serving()).isEqualTo(ServingState.trial(100));
    }

    @Test
    void goesBackBeforeItHasBegun() throws Exception {
        assertGoesBack(install());
    }

    @Test
    void aPluginInItsPlaceServesOnAndLeavesItToTheNewVersion() throws Exception {
        Stub plugin = node.next(FakeFramework.NAME);
        Path jar = node.jar(plugin);
        node.deployment.changed(jar);
        node.drain();
        SideBySide takeover = install();

        takeover.begin();
        takeover.keep();

        node.drain();
        assertThat(old.state).isEqualTo(Bundle.UNINSTALLED);
        assertThat(fresh.state).isEqualTo(Bundle.INSTALLED);
        assertThat(plugin.serving()).isEqualTo(ServingState.LIVE);
        node.deployment.gone(jar);
        assertThat(fresh.state).isEqualTo(Bundle.ACTIVE);
        assertThat(node.published).last().isEqualTo(Map.of(plugin.id, ServingState.REMOVED));
    }

    @Test
    void goingBackDoesNotReviveAVersionThatAPluginHasReplaced() throws Exception {
        old.inFlight = 1;
        node.deployment.changed(node.jar(node.next(FakeFramework.NAME)));
        SideBySide takeover = install();
        takeover.begin();

        takeover.back();

        node.drain();
        assertThat(fresh.state).isEqualTo(Bundle.UNINSTALLED);
        assertThat(node.published).last().isEqualTo(Map.of(old.id, ServingState.REPLACED));
    }

    private SideBySide install() throws Exception {
        fresh = node.next(FakeFramework.NAME);
        NewBundles bundles = new NewBundles(node.context, node.parts);
        PluginBundle stock = node.deployment.stock(FakeFramework.NAME);
        return new SideBySide(node.deployment, bundles, stock, bundles.install(node.jar(fresh), stock));
    }

    private SideBySide installLayer() throws Exception {
        SideBySide takeover = install();
        old.offerOnly(LAYER);
        fresh.offerOnly(LAYER);
        return takeover;
    }

    private void assertNeverServes(SideBySide takeover, String reason) {
        assertThatThrownBy(takeover::begin)
                .isInstanceOf(RefusedChangeException.class)
                .hasMessageStartingWith(reason);
        assertThat(node.published).containsExactly(Map.of(fresh.id, ServingState.STAGED));
        assertGoesBack(takeover);
    }

    private void assertGoesBack(SideBySide takeover) {
        takeover.back();
        assertThat(node.published).last().isEqualTo(Map.of(fresh.id, ServingState.REMOVED));
        node.drain();
        assertThat(fresh.state).isEqualTo(Bundle.UNINSTALLED);
        assertThat(old.state).isEqualTo(Bundle.ACTIVE);
    }
}
