package io.gregor.cluster.internal.update;

import io.gregor.cluster.internal.rollout.RolloutHost;
import io.gregor.internal.rollout.ClusterUpdates.Result;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The lines and the result of what a node leads, for all who follow it. Shared: any thread; the leading one writes. */
final class UpdateProgress {
    private static final int KEPT = 20;
    private static final long POLL_MS = 500;

    /** The shell ends a command that is silent for five minutes. */
    private static final long REPEAT_MS = 60_000;

    final CompletableFuture<Result> result = new CompletableFuture<>();

    private final RolloutHost host;
    private final Deque<String> recent = new ArrayDeque<>();
    private final Deque<Consumer<String>> followers = new ArrayDeque<>();
    private volatile String abortReason = "";

    UpdateProgress(RolloutHost host) {
        this.host = host;
    }

    synchronized CompletableFuture<Result> follow(Consumer<String> follower) {
        recent.forEach(follower);
        keep(followers, follower);
        return result.copy();
    }

    synchronized void say(String line) {
        keep(recent, line);
        followers.forEach(follower -> follower.accept(line));
    }

    void say(int node, String text) {
        say("node " + node + ": " + text);
    }

    void warn(int node, List<String> warnings) {
        warnings.forEach(warning -> say(node, "warning: " + warning));
    }

    private static <T> void keep(Deque<T> latest, T next) {
        latest.add(next);
        if (latest.size() > KEPT) {
            latest.remove();
        }
    }

    void abort(String reason) {
        abortReason = reason;
    }

    /** Throws {@link CancellationException} after {@link #abort}. */
    void checkAbort() {
        if (!abortReason.isEmpty()) {
            throw new CancellationException(abortReason);
        }
    }

    /** Waits, without a limit but for an abort, until the obstacle is empty. */
    void awaitNo(Supplier<String> obstacle) {
        long beganMs = host.time().hiResClockMs();
        String shown = "";
        checkAbort();
        for (String why = obstacle.get(); !why.isEmpty(); why = obstacle.get()) {
            long minutes = (host.time().hiResClockMs() - beganMs) / REPEAT_MS;
            String line = "waiting: " + why + (minutes == 0 ? "" : "; minutes=" + minutes + ", update:abort gives up");
            if (!line.equals(shown)) {
                shown = line;
                say(line);
            }
            host.pause(POLL_MS);
            checkAbort();
        }
    }
}
