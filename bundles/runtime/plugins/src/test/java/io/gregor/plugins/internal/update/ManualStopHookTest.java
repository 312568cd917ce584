package io.gregor.plugins.internal.update;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.plugin.Updates.Order;
import io.gregor.plugins.internal.switching.BundleSwitch;
import io.gregor.plugins.internal.update.FakeStockBundle.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleException;

class ManualStopHookTest {
    private static final String THREAD = "gregor-request-pause";

    private FakeNode node;
    private ManualStopHook hook;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = new FakeNode(folder);
        hook = new ManualStopHook(node.services);
    }

    @Test
    void requestsWaitAsLongAsTheBundleIsStopped() {
        stop("storage 1");
        node.time.at(60_000, () -> start("storage 1"));

        assertThat(endOfPauseMs()).isEqualTo(60_000);
        assertThat(node.waitingAt("stop storage 1")).contains("Produce", "Metadata");
        assertThat(node.waitingAt("start storage 1")).contains("Produce", "Metadata");
    }

    @Test
    void onePauseLastsUntilAllStoppedBundlesAreBack() {
        stop("broker 1");
        node.time.at(1_000, () -> stop("storage 1"));
        node.time.at(2_000, () -> start("broker 1"));
        node.time.at(3_000, () -> start("storage 1"));

        assertThat(endOfPauseMs()).isEqualTo(3_000);
    }

    @Test
    void pauseDoesNotEndBeforeTheBundleHasLeftItsState() {
        FakeStockBundle storage = node.bundle("storage 1");
        storage.state = Bundle.STOPPING;
        hook.event(new BundleEvent(BundleEvent.STOPPING, storage.bundle), List.of());
        node.time.at(1_000, () -> start("storage 1"));

        assertThat(endOfPauseMs()).isEqualTo(1_000);
    }

    @Test
    void serviceThatDoesNotComeBackHoldsRequestsOnlyUntilTheLimit() {
        stop("storage 1");
        node.spoil("storage 1", Fault.OFFERS_NOTHING);
        node.time.at(1_000, () -> start("storage 1"));

        assertThat(endOfPauseMs()).isEqualTo(1_000 + BundleSwitch.READY_LIMIT_MS);
    }

    @Test
    void pauseEndsWithTheNode() {
        stop("storage 1");
        node.time.at(1_000, node::beginToStop);

        assertThat(endOfPauseMs()).isEqualTo(1_000);
    }

    @Test
    void laterStopBeginsAnotherPause() {
        stop("storage 1");
        start("storage 1");
        endOfPauseMs();

        stop("storage 1");

        assertThat(node.waiting()).contains("Produce");
        assertThat(node.threads).containsKey(THREAD);
    }

    @Test
    void stopCannotBeRefusedSoAnUnansweredRequestLosesItsConnection() {
        node.broker.receive(ApiKeys.PRODUCE);

        stop("storage 1");

        assertThat(node.broker.closed).containsExactly(ApiKeys.PRODUCE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"handlers-data 1", "shell 1", "plugins 1", "internal-api 1"})
    void nothingWaitsForOtherBundles(String bundle) {
        stop(bundle);

        assertThat(node.waiting()).isEmpty();
        assertThat(node.threads).isEmpty();
    }

    @Test
    void nothingWaitsWhileTheNodeStops() {
        node.beginToStop();

        stop("storage 1");

        assertThat(node.waiting()).isEmpty();
    }

    @Test
    void stopByAnUpdateIsLeftToTheUpdate() throws Exception {
        node.on("stop storage 1", () -> notifyOfStop("storage 1"));
        node.change("storage");

        new BundleUpdate(node.handover, node.deployment, line -> {})
                .run(
                        UpdatePlan.between(node.running.read(), node.next.read()),
                        new Order("alice", Duration.ZERO, false),
                        () -> {});

        assertThat(node.events).contains("stop storage 1");
        assertThat(node.threads).isEmpty();
    }

    private void stop(String version) {
        notifyOfStop(version);
        node.bundle(version).stop();
    }

    private void notifyOfStop(String version) {
        hook.event(new BundleEvent(BundleEvent.STOPPING, node.bundle(version).bundle), List.of());
    }

    private void start(String version) {
        try {
            node.bundle(version).start();
        } catch (BundleException fault) {
            throw new AssertionError(fault);
        }
    }

    private long endOfPauseMs() {
        node.threads.remove(THREAD).run();
        assertThat(node.waiting()).isEmpty();
        return node.time.elapsedMs();
    }
}
