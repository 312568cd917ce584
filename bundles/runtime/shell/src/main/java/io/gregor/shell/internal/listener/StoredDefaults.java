package io.gregor.shell.internal.listener;

import io.gregor.internal.change.ListenerConfig;
import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.change.LiveConfig.Scope;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;
import org.jspecify.annotations.Nullable;

/** Lets a node wait for a change of cluster defaults that another node has stored. Immutable; its methods block. */
record StoredDefaults(LiveConfig live, ListenerConfig config) {
    private static final long POLL_MS = 10;

    /** Returns when this node has read these values, and has applied what it can. */
    void await(Map<String, @Nullable String> values) {
        Timer timer = Time.SYSTEM.timer(ListenerOperation.LIMIT);
        while (!isStored(values)) {
            if (timer.isExpired() || Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("it has not read the change from the metadata log");
            }
            timer.sleep(POLL_MS);
        }
        outcomeOf(config.catchUp());
    }

    private boolean isStored(Map<String, @Nullable String> values) {
        Map<String, String> stored = live.stored(Scope.CLUSTER);
        return values.keySet().stream().allMatch(key -> Objects.equals(stored.get(key), values.get(key)));
    }

    /** Waits for work that takes its turn among the node's changes. */
    static Outcome outcomeOf(CompletableFuture<Outcome> work) {
        if (!work.thenApply(ended -> true)
                .completeOnTimeout(false, ListenerOperation.LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .join()) {
            throw new IllegalStateException("it is still busy with a change");
        }
        return work.join();
    }
}
