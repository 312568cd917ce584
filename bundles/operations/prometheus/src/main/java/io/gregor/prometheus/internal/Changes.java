package io.gregor.prometheus.internal;

import com.yammer.metrics.core.Metric;
import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistry;
import com.yammer.metrics.core.MetricsRegistryListener;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.InstanceNotFoundException;
import javax.management.ListenerNotFoundException;
import javax.management.MBeanServer;
import javax.management.MBeanServerDelegate;
import javax.management.MBeanServerNotification;
import javax.management.Notification;
import javax.management.NotificationListener;

/**
 * Counts the metrics that are added and removed, so that a scrape lists a registry only after it has changed. Shared: any
 * thread.
 */
final class Changes implements MetricsRegistryListener, NotificationListener, AutoCloseable {
    private final MetricsRegistry yammer;
    private final MBeanServer server;
    private final AtomicLong ofYammer = new AtomicLong();
    private final AtomicLong ofBeans = new AtomicLong();

    private Changes(MetricsRegistry yammer, MBeanServer server) {
        this.yammer = yammer;
        this.server = server;
    }

    static Changes listen(MetricsRegistry yammer, MBeanServer server) {
        Changes changes = new Changes(yammer, server);
        try {
            server.addNotificationListener(MBeanServerDelegate.DELEGATE_NAME, changes, null, null);
        } catch (InstanceNotFoundException impossible) {
            throw new IllegalStateException("the MBean server has no delegate", impossible);
        }
        yammer.addListener(changes);
        return changes;
    }

    long ofYammer() {
        return ofYammer.get();
    }

    /** Counts only the MBeans that {@link BeanMetrics} reads. */
    long ofBeans() {
        return ofBeans.get();
    }

    @Override
    public void onMetricAdded(MetricName name, Metric metric) {
        ofYammer.incrementAndGet();
    }

    @Override
    public void onMetricRemoved(MetricName name) {
        ofYammer.incrementAndGet();
    }

    @Override
    public void handleNotification(Notification notification, Object handback) {
        if (notification instanceof MBeanServerNotification change && BeanMetrics.reads(change.getMBeanName())) {
            ofBeans.incrementAndGet();
        }
    }

    @Override
    public void close() {
        yammer.removeListener(this);
        try {
            server.removeNotificationListener(MBeanServerDelegate.DELEGATE_NAME, this);
        } catch (InstanceNotFoundException | ListenerNotFoundException closedBefore) {
            return;
        }
    }
}
