package io.gregor.cluster.internal.rollout;

import io.gregor.api.RequestFilter;
import io.gregor.internal.dispatch.DispatchView;
import io.gregor.internal.rollout.LocalPlugins;
import io.gregor.internal.rollout.RolloutKind;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Time;

/** What rollouts need from their node. Shared: any thread. */
public interface RolloutHost {
    /** The kind of this name; throws {@link IllegalArgumentException} if the node has none. */
    RolloutKind kind(String name);

    /** The plugins of this node; throws {@link IllegalArgumentException} while their bundle does not run. */
    LocalPlugins plugins();

    /** The requests of the broker role, or else of the controller role. */
    Map<String, DispatchView.ApiTotals> totals();

    /** Puts a filter of these APIs next to the clients, until the result is run. */
    Runnable addFilter(RequestFilter filter, Set<ApiKeys> apis);

    /** Runs work, which may block, on another thread. */
    void later(long delayMs, Runnable work);

    /** Waits until the future is complete or the time has passed. */
    void await(CompletableFuture<?> future, long limitMs);

    default void pause(long ms) {
        await(new CompletableFuture<>(), ms);
    }

    Time time();
}
