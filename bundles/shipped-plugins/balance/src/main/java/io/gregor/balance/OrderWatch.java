package io.gregor.balance;

import io.gregor.api.shell.CommandCall;
import io.gregor.api.shell.RemovalGuard;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Tells the commands how the order stands, and keeps the plugin from being removed during one. Shared: any thread. */
@Component(service = {OrderWatch.class, RemovalGuard.class})
public final class OrderWatch implements RemovalGuard {
    private static final long POLL_MS = 500;
    private static final long REMINDER_MS = 60_000;

    /** A wait outlives Ctrl-C for some minutes, and the shell needs a thread for balance:cancel. */
    private static final int MAX_FOLLOWERS = 2;

    private final Cluster cluster;
    private final AtomicInteger followers = new AtomicInteger();

    @Activate
    public OrderWatch(@Reference Cluster cluster) {
        this.cluster = cluster;
    }

    /** The progress of the order in effect, also if no broker has begun it or can go on; or else that of the last one. */
    Progress current() {
        String order = cluster.settings().order();
        Optional<String> problem = new StateTopic(cluster).problem();
        Progress stored = Progress.read(problem.isEmpty() ? cluster.stored() : cluster.storedIfLoaded());
        if (!order.isEmpty() && !order.equals(stored.order())) {
            String why = stored.hasEnded()
                    ? "no broker has begun it yet"
                    : "the previous order is still being cancelled: " + stored.line(cluster.settings());
            return Progress.of(order).in(Progress.State.WAITING, problem.orElse(why), List.of());
        }
        return problem.filter(why -> !stored.hasEnded())
                .map(why -> stored.in(Progress.State.WAITING, why, List.of()))
                .orElse(stored);
    }

    /** Returns the last line if the order succeeds. The line changes each minute, because the shell ends a silent command. */
    String follow(CommandCall call, String order) {
        int number = followers.incrementAndGet();
        for (long waitedMs = 0; followers.get() - number < MAX_FOLLOWERS; waitedMs += POLL_MS) {
            boolean isOrdered = cluster.settings().order().equals(order);
            Progress progress = isOrdered ? current() : Progress.read(cluster.stored());
            String line = progress.line(cluster.settings());
            if (!isOrdered && !progress.order().equals(order)) {
                throw new IllegalArgumentException("the order was cancelled or replaced; see balance:show");
            }
            if (!isOrdered && progress.state() == Progress.State.DONE) {
                return line;
            }
            if (!isOrdered && progress.hasEnded()) {
                throw new IllegalArgumentException(line);
            }
            if (!progress.hasEnded()) {
                call.progress(line + (waitedMs < REMINDER_MS ? "" : " (" + waitedMs / REMINDER_MS + " min)"));
            }
            cluster.pause(POLL_MS);
        }
        throw new IllegalArgumentException("two newer commands wait on this node; the moves go on, see balance:show");
    }

    @Override
    public Optional<String> objection() {
        String order = cluster.settings().order();
        Progress stored = Progress.read(cluster.storedIfLoaded());
        if (stored.hasEnded() && (order.isEmpty() || order.equals(stored.order()))) {
            return Optional.empty();
        }
        return Optional.of("order=" + OrderText.kind(order.isEmpty() ? stored.order() : order)
                + " is in progress, and its throttles would stay; use balance:wait or balance:cancel first");
    }
}
