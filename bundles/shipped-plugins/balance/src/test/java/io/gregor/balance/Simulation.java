package io.gregor.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.cluster.ClusterTask;
import io.gregor.api.shell.CommandCall;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeCluster;
import io.gregor.testing.FakeCommandCall;
import io.gregor.testing.FakePluginMetrics;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.ProducerFencedException;

/** The plugin's real task, commands and metrics on a {@link ModelCluster}. Owned by the test's thread. */
final class Simulation {
    static final long MB = 1 << 20;
    static final long MINUTE_MS = 60_000;

    final ModelCluster model = new ModelCluster();
    final ModelAdmin admin = new ModelAdmin(model);
    final FakeCluster state = new FakeCluster();
    final FakePluginMetrics metrics = new FakePluginMetrics();
    final Cluster cluster;
    final OrderWatch watch;
    final OrderCommands orders;
    final ProgressCommands control;

    /** The time between two steps of the task. */
    long stepMs = 500;

    private ClusterTask.Lease lease;
    private BalanceTask.Term term;

    Simulation() {
        Admin client = Fake.of(Admin.class, admin);
        cluster = new Cluster(model, model, () -> client, state, model, model);
        watch = new OrderWatch(cluster);
        orders = new OrderCommands(cluster, watch);
        control = new ProgressCommands(cluster, watch);
        new BalanceMetrics(cluster, metrics);
    }

    /** A call whose changes reach the cluster's defaults. */
    CommandCall call(String... words) {
        model.publishNow();
        FakeCommandCall call = FakeCommandCall.of(words);
        return Fake.of(CommandCall.class, (proxy, method, arguments) -> {
            Object result = method.invoke(call, arguments);
            if (method.getName().equals("changeCluster")) {
                call.changed().forEach((key, value) -> model.defaults.compute(key, (same, before) -> value));
                model.publishNow();
            }
            return result;
        });
    }

    /** The holder notices it only at its next call. */
    void loseLease() {
        state.lease(Cluster.NAME);
    }

    void step() {
        try {
            if (lease == null || !lease.isHeld()) {
                lease = failing(state.lease(Cluster.NAME));
                term = new BalanceTask.Term(cluster, lease);
            }
            term.step();
        } catch (ProducerFencedException atTheBeginning) {
            assertThat(lease.isHeld()).isFalse();
        }
        model.sleep(stepMs);
    }

    /** A write of the state has the fate of an admin call. As on a node, one that fails ends the lease. */
    private ClusterTask.Lease failing(ClusterTask.Lease held) {
        return Fake.of(ClusterTask.Lease.class, (proxy, method, arguments) -> {
            if (!method.getName().equals("put")) {
                return method.invoke(held, arguments);
            }
            ModelAdmin.Fate fate = admin.beforeCall.get();
            if (fate == ModelAdmin.Fate.RESPONSE_LOST) {
                method.invoke(held, arguments);
            }
            if (fate != ModelAdmin.Fate.WORKS) {
                loseLease();
            }
            Object result = method.invoke(held, arguments);
            admin.afterCall.run();
            return result;
        });
    }

    /** Returns whether the condition came true within this time. */
    boolean runUntil(long limitMs, BooleanSupplier condition) {
        model.publishNow();
        for (long endMs = model.milliseconds() + limitMs; !condition.getAsBoolean(); step()) {
            if (model.milliseconds() >= endMs) {
                return false;
            }
        }
        return true;
    }

    void run(long timeMs) {
        runUntil(timeMs, () -> false);
    }

    void await(BooleanSupplier condition) {
        assertThat(runUntil(30 * MINUTE_MS, condition)).as(this::line).isTrue();
    }

    /** Returns the order's last line. */
    String awaitEnd() {
        await(this::isIdle);
        return line();
    }

    boolean isIdle() {
        return !model.defaults.containsKey(BalanceSettings.ORDER) && progress().hasEnded();
    }

    Progress progress() {
        return Progress.read(cluster.stored());
    }

    String line() {
        return progress().line(cluster.settings());
    }
}
