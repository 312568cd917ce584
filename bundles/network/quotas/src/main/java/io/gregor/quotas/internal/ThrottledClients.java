package io.gregor.quotas.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.quota.QuotaView.ThrottledRow;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.network.Session;
import org.apache.kafka.server.quota.ClientQuotaManager;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.apache.kafka.server.quota.QuotaType;
import org.apache.kafka.server.quota.ThrottleCallback;
import org.jspecify.annotations.Nullable;

/**
 * The clients that one of Kafka's quota managers throttles. Shared: any thread.
 *
 * <p>Kafka's delay queue holds the deadlines. This class replaces Kafka's reaper thread, which wakes up every second
 * even when idle. The replacement has the same name, starts with the first throttled client, and sleeps while none is
 * throttled.
 */
final class ThrottledClients implements AutoCloseable {
    private final ClientQuotaManager manager;
    private final String threadName;
    private final Time time;
    private final CallbackFaults faults;
    private final Set<ThrottledClient> throttled = ConcurrentHashMap.newKeySet();
    private final Semaphore queued = new Semaphore(0);
    private volatile boolean isClosed;
    private volatile boolean hasReaper;
    private int reaped;

    @GuardedBy("this")
    private @Nullable Thread reaper;

    private ThrottledClients(ClientQuotaManager manager, String threadName, Time time, CallbackFaults faults) {
        this.faults = faults;
        this.manager = manager;
        this.time = time;
        this.threadName = threadName;
    }

    /** Stops the reaper of a manager that has not throttled a client yet, and takes over its work. */
    static ThrottledClients of(
            ClientQuotaManager manager,
            ClientQuotaType type,
            Metrics metrics,
            String threadPrefix,
            Time time,
            CallbackFaults faults) {
        QuotaType kafkaType = kafkaType(type);
        Sensor queueSize = metrics.getSensor(kafkaType + "-delayQueue");
        KafkaMetric queued = metrics.metric(metrics.metricName("queue-size", kafkaType.toString()));
        if (queueSize != null && queued != null) {
            // The metric still counts the clients that a predecessor has released early.
            queueSize.record(-(Double) queued.metricValue());
        }
        manager.shutdown();
        // shutdown() wakes Kafka's reaper with a dummy entry, whose removal lowers queue-size by one. The reaper may
        // end before it removes the entry. Remove it here in that case, then correct the metric.
        if (queueSize != null && queued != null) {
            if (queued.metricValue().equals(0.0)) {
                manager.processThrottledChannelReaperDoWork();
            }
            queueSize.record(1);
        }
        return new ThrottledClients(manager, threadPrefix + "ThrottledChannelReaper-" + kafkaType, time, faults);
    }

    static QuotaType kafkaType(ClientQuotaType type) {
        return switch (type) {
            case PRODUCE -> QuotaType.PRODUCE;
            case FETCH -> QuotaType.FETCH;
            case REQUEST -> QuotaType.REQUEST;
            case CONTROLLER_MUTATION -> QuotaType.CONTROLLER_MUTATION;
        };
    }

    /** Throttles a client for the given time. */
    void throttle(
            KafkaPrincipal user, Session session, String clientId, int throttleTimeMs, ThrottleCallback callback) {
        ThrottledClient one = new ThrottledClient(
                user, clientId, bound(user, clientId), time.hiResClockMs() + throttleTimeMs, callback);
        if (!faults.run(() -> manager.throttle(clientId, session, one, throttleTimeMs))) {
            one.startThrottling();
            one.end();
            return;
        }
        throttled.add(one);
        if (one.isOver.get()) {
            throttled.remove(one);
        } else if (isClosed || one.isQuotaRaised()) {
            one.end();
        }
        queued.release();
        if (!hasReaper) {
            startReaper();
        }
    }

    /** Adds a row for each throttled client. */
    void addTo(List<ThrottledRow> rows, ClientQuotaType type) {
        long nowMs = time.hiResClockMs();
        for (ThrottledClient one : throttled) {
            rows.add(new ThrottledRow(type, one.user.getName(), one.clientId, Math.max(0, one.endMs - nowMs)));
        }
    }

    /** Unthrottles the clients whose quota was raised or removed. The new quota applies to their next request. */
    void unthrottleRaised() {
        for (ThrottledClient one : throttled) {
            if (one.isQuotaRaised()) {
                one.end();
            }
        }
    }

    /** Unthrottles all clients and stops the reaper. */
    @Override
    public void close() {
        isClosed = true;
        throttled.forEach(ThrottledClient::end);
        synchronized (this) {
            if (reaper != null) {
                reaper.interrupt();
            }
        }
    }

    private synchronized void startReaper() {
        if (reaper == null && !isClosed) {
            reaper = EngineThread.daemon(threadName, this::reap);
            reaper.start();
            hasReaper = true;
        }
    }

    /** Waits for each entry of the delay queue to expire. */
    private void reap() {
        try {
            while (!isClosed) {
                queued.acquire();
                int before = reaped;
                while (reaped == before && !isClosed) {
                    manager.processThrottledChannelReaperDoWork();
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private double bound(KafkaPrincipal user, String clientId) {
        return faults.call(() -> manager.quota(user, clientId).bound(), Double.MAX_VALUE);
    }

    /** One client, throttled until the reaper or a quota change unthrottles it. Shared: any thread. */
    private final class ThrottledClient implements ThrottleCallback {
        private final KafkaPrincipal user;
        private final String clientId;
        private final double bound;
        private final long endMs;
        private final ThrottleCallback callback;
        private final AtomicBoolean isOver = new AtomicBoolean();

        ThrottledClient(KafkaPrincipal user, String clientId, double bound, long endMs, ThrottleCallback callback) {
            this.user = user;
            this.clientId = clientId;
            this.bound = bound;
            this.endMs = endMs;
            this.callback = callback;
        }

        boolean isQuotaRaised() {
            return bound(user, clientId) > bound;
        }

        @Override
        public void startThrottling() {
            callback.startThrottling();
        }

        /** Called by the reaper thread. */
        @Override
        public void endThrottling() {
            reaped++;
            end();
        }

        void end() {
            throttled.remove(this);
            if (!isOver.getAndSet(true)) {
                callback.endThrottling();
            }
        }
    }
}
