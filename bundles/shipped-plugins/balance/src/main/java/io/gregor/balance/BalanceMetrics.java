package io.gregor.balance;

import io.gregor.api.metrics.PluginMetrics;
import io.gregor.api.shell.StatusLine;
import io.gregor.api.shell.StatusProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Every broker reports the order, in metrics and the status, so that an alert also fires if none holds the task. Shared: any thread. */
@Component(immediate = true)
public final class BalanceMetrics implements StatusProvider {
    private record Seen(String order, long atMs) {}

    private final Cluster cluster;
    private volatile Seen seen = new Seen("", 0);

    @Activate
    public BalanceMetrics(@Reference Cluster cluster, @Reference PluginMetrics metrics) {
        this.cluster = cluster;
        metrics.gauge("balance_stalled_seconds").track(this::stalledSeconds);
        metrics.gauge("balance_paused").track(() -> cluster.settings().isPaused() ? 1 : 0);
        metrics.gauge("balance_failed").track(() -> progress().state() == Progress.State.FAILED ? 1 : 0);
        metrics.gauge("balance_moves_left")
                .track(() -> ofRunning(one -> one.left().moves()));
        metrics.gauge("balance_bytes_left")
                .track(() -> ofRunning(one -> one.left().bytes() - one.copiedBytes()));
        PluginMetrics.Gauge demoted = metrics.gauge("balance_demoted", "broker");
        PluginMetrics.Gauge leaving = metrics.gauge("balance_leaving", "broker");
        cluster.followSettings(() -> {
            mark(demoted, BalanceSettings::demoted);
            mark(leaving, BalanceSettings::leaving);
        });
    }

    @Override
    public List<StatusLine> status() {
        BalanceSettings settings = cluster.settings();
        List<StatusLine> lines = new ArrayList<>();
        BalanceStatus.ofOrder(
                        settings.isPaused(),
                        stalledSeconds(),
                        ofRunning(one -> one.left().moves()) > 0,
                        progress().state() == Progress.State.FAILED)
                .ifPresent(lines::add);
        settings.demoted().stream().sorted().map(BalanceStatus::demoted).forEach(lines::add);
        settings.leaving().stream().sorted().map(BalanceStatus::leaving).forEach(lines::add);
        return lines;
    }

    /** Gives a gauge one series for each of some brokers. The lock keeps earlier settings from overwriting later ones. */
    private synchronized void mark(PluginMetrics.Gauge gauge, Function<BalanceSettings, Set<Integer>> which) {
        List<String> brokers =
                which.apply(cluster.settings()).stream().map(String::valueOf).toList();
        gauge.removeIf(labels -> !brokers.containsAll(labels));
        brokers.forEach(broker -> gauge.track(() -> 1, broker));
    }

    /** An order that no broker has begun counts from when this node was first asked about it. */
    private double stalledSeconds() {
        String order = cluster.settings().order();
        long nowMs = cluster.time.milliseconds();
        if (!seen.order.equals(order)) {
            seen = new Seen(order, nowMs);
        }
        Progress progress = progress();
        if (!isBroker() || (order.isEmpty() && progress.hasEnded())) {
            return 0;
        }
        long sinceMs = progress.hasEnded() || progress.advancedAtMs() == 0 ? seen.atMs : progress.advancedAtMs();
        return Math.max(0, nowMs - sinceMs) / 1000.0;
    }

    private double ofRunning(ToLongFunction<Progress> figure) {
        Progress progress = progress();
        return progress.hasEnded() ? 0 : (double) figure.applyAsLong(progress);
    }

    private Progress progress() {
        return isBroker() ? Progress.read(cluster.storedIfLoaded()) : Progress.NONE;
    }

    private boolean isBroker() {
        return cluster.registered().contains(cluster.metadata.nodeId());
    }
}
