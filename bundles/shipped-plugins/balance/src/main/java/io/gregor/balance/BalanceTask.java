package io.gregor.balance;

import io.gregor.api.cluster.ClusterTask;
import io.gregor.balance.plan.Goal;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one broker that carries out orders. Shared: any thread. */
@Component
public final class BalanceTask implements ClusterTask {
    /** The key of the state that names the broker. */
    static final String HOLDER = "node";

    private static final Logger LOGGER = LoggerFactory.getLogger(BalanceTask.class);
    private static final long STEP_MS = 100;
    private static final long CHORE_MS = 1_000;

    /** A refusal can last for good, as that of a cordon under an old {@code metadata.version}. */
    private static final long AFTER_REFUSAL_MS = 30_000;

    private final Cluster cluster;

    @Activate
    public BalanceTask(@Reference Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public String name() {
        return Cluster.NAME;
    }

    @Override
    public void run(Lease lease) {
        Term term = new Term(cluster, lease);
        while (lease.isHeld()) {
            term.step();
            cluster.pause(STEP_MS);
        }
    }

    /** One broker's time with the lease. Its duties take turns, and one that fails keeps no other waiting. Owned by the task's thread. */
    static final class Term {
        private final Cluster cluster;
        private final Lease lease;
        private final AdminCalls calls;
        private final Cordons cordons;
        private final Demotions demotions;
        private final LeavingBrokers leaving;
        private final Map<String, Long> dueMs = new HashMap<>();
        private final Map<String, Errors> logged = new HashMap<>();
        private BalanceSettings seen;
        private @Nullable OrderRun run;

        Term(Cluster cluster, Lease lease) {
            this.cluster = cluster;
            this.lease = lease;
            calls = new AdminCalls(cluster, lease::isHeld);
            cordons = new Cordons(cluster, calls, lease);
            demotions = new Demotions(calls);
            leaving = new LeavingBrokers(calls, lease);
            seen = cluster.settings();
            Cluster.store(lease, HOLDER, Integer.toString(cluster.metadata.nodeId()));
        }

        void step() {
            if (!seen.equals(cluster.settings())) {
                seen = cluster.settings();
                dueMs.clear();
            }
            if (!seen.isOrdered(Goal.Kind.DEMOTE)) {
                attempt("demotions", 0, () -> demotions.step(cordons));
            }
            attempt("leaving-brokers", Pace.INTERVAL_MS, leaving::step);
            cluster.running().forEach(id -> attempt("cordon-" + id, CHORE_MS, () -> cordons.align(id)));
            attempt("order", run == null && seen.order().isEmpty() ? CHORE_MS : 0, this::stepOrder);
        }

        /** An order that was cancelled is cleaned up before the next begins. */
        private void stepOrder() {
            if (run != null && !run.hasEnded()) {
                run.step();
                return;
            }
            run = null;
            String order = cluster.settings().order();
            Progress stored = Progress.read(cluster.stored());
            if (!stored.hasEnded() || !(order.isEmpty() || order.equals(stored.order()))) {
                run = new OrderRun(
                        calls,
                        cordons,
                        demotions,
                        new StoredProgress(lease, stored.hasEnded() ? Progress.of(order) : stored));
            } else if (order.isEmpty()) {
                new Throttles(cluster, calls).removeRates();
            } else {
                calls.setDefaults(Collections.singletonMap(BalanceSettings.ORDER, null));
                cluster.catchUp(() -> !cluster.settings().order().equals(order));
            }
        }

        /** A duty that has failed rests for longer than it took, so its time-outs cannot fill the thread's time. */
        private void attempt(String duty, long intervalMs, Runnable work) {
            long beganMs = cluster.nowMs();
            if (beganMs < dueMs.getOrDefault(duty, Long.MIN_VALUE)) {
                return;
            }
            try {
                work.run();
                dueMs.put(duty, cluster.nowMs() + intervalMs);
                logged.remove(duty);
            } catch (ApiException error) {
                long restMs = AdminCalls.isTransient(error) ? CHORE_MS : AFTER_REFUSAL_MS;
                dueMs.put(duty, cluster.nowMs() + (cluster.nowMs() - beganMs) + restMs);
                Errors code = Errors.forException(error);
                if (logged.put(duty, code) != code && lease.isHeld()) {
                    LOGGER.warn(
                            "a step of balancing has failed, and is tried again: step={} {}", duty, error.toString());
                }
            }
        }
    }
}
