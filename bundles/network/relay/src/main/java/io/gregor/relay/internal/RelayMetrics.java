package io.gregor.relay.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.shared.jmx.PlatformBeans;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.apache.kafka.common.utils.internals.Sanitizer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The MBeans {@code io.gregor:type=Relay}, one for each listener. Shared: any thread. */
public final class RelayMetrics {
    private static final Logger LOGGER = LoggerFactory.getLogger(RelayMetrics.class);

    private final Map<String, Counts> byListener = new ConcurrentHashMap<>();

    /** The attributes; public because JMX requires it. */
    public interface Attributes {
        /** The connections that this broker passes to others now. */
        long getActiveConnections();

        /** Those that have reached their target so far. */
        long getOpenedConnections();

        long getBytesFromClients();

        long getBytesToClients();

        /** The connections that were closed because their target could not be reached. */
        long getFailures();

        /** The connections to this broker that claimed to be relayed, without proof. */
        long getRefusals();
    }

    /** The counters of one listener. Shared: any thread. */
    public static final class Counts implements Attributes {
        final LongAdder active = new LongAdder();
        final LongAdder opened = new LongAdder();
        final LongAdder failures = new LongAdder();
        private final LongAdder fromClients = new LongAdder();
        private final LongAdder toClients = new LongAdder();
        private final LongAdder refusals = new LongAdder();

        void moved(boolean isToClient, int bytes) {
            (isToClient ? toClients : fromClients).add(bytes);
        }

        public void refused() {
            refusals.increment();
        }

        @Override
        public long getActiveConnections() {
            return active.sum();
        }

        @Override
        public long getOpenedConnections() {
            return opened.sum();
        }

        @Override
        public long getBytesFromClients() {
            return fromClients.sum();
        }

        @Override
        public long getBytesToClients() {
            return toClients.sum();
        }

        @Override
        public long getFailures() {
            return failures.sum();
        }

        @Override
        public long getRefusals() {
            return refusals.sum();
        }
    }

    @GuardedBy("this")
    private boolean isClosed;

    /** Shows the listener's MBean from the first call on. */
    public synchronized Counts of(String listener) {
        return byListener.computeIfAbsent(listener, first -> {
            Counts counts = new Counts();
            try {
                if (!isClosed) {
                    PlatformBeans.replace(name(listener), new StandardMBean(counts, Attributes.class));
                }
            } catch (JMException fault) {
                LOGGER.warn("the relay's metrics cannot be shown: listener={} reason={}", listener, fault.toString());
            }
            return counts;
        });
    }

    /** Shows these listeners, and no other that has no connection left. */
    public synchronized void show(Collection<String> listeners) {
        listeners.forEach(this::of);
        Map.copyOf(byListener).forEach((listener, counts) -> {
            if (!listeners.contains(listener) && counts.getActiveConnections() == 0) {
                remove(listener);
            }
        });
    }

    /** Frees the names for a successor. */
    public synchronized void close() {
        List.copyOf(byListener.keySet()).forEach(this::remove);
        isClosed = true;
    }

    @GuardedBy("this")
    private void remove(String listener) {
        byListener.remove(listener);
        try {
            PlatformBeans.remove(name(listener));
        } catch (JMException fault) {
            LOGGER.warn("the relay's metrics cannot be removed: listener={} reason={}", listener, fault.toString());
        }
    }

    private static ObjectName name(String listener) throws JMException {
        return new ObjectName("io.gregor:type=Relay,listener=" + Sanitizer.jmxSanitize(listener));
    }
}
