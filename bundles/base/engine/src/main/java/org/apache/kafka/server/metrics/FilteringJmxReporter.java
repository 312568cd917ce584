package org.apache.kafka.server.metrics;

import com.yammer.metrics.core.Metric;
import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistry;
import com.yammer.metrics.reporting.JmxReporter;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * Registers the MBeans of the Yammer metrics that a filter lets through. It replaces the class of Kafka 4.4.0, to leave
 * out those of logs and partitions until someone asks for one. The launcher's MBean server tells that moment: it is an
 * {@link Executor} that runs its tasks just before. With any other server, nothing is left out. Shared: any thread.
 */
@SuppressWarnings("this-escape") // not final, like the class that it replaces
public class FilteringJmxReporter extends JmxReporter {
    /** Orders the changes of the partitions' MBeans. No other MBean waits for it. */
    private final Object lock = new Object();

    private volatile Predicate<MetricName> filter;

    /** Guarded by the lock, like {@link #isShutDown}. */
    private boolean arePartitionsShown;

    private boolean isShutDown;

    /** Creates a reporter that is not started. */
    public FilteringJmxReporter(MetricsRegistry registry, Predicate<MetricName> filter) {
        this(
                registry,
                filter,
                ManagementFactory.getPlatformMBeanServer() instanceof Executor lazy ? lazy : Runnable::run);
    }

    FilteringJmxReporter(MetricsRegistry registry, Predicate<MetricName> filter, Executor beforeFirstUse) {
        super(registry);
        this.filter = filter;
        beforeFirstUse.execute(this::showPartitions);
    }

    @Override
    public void onMetricAdded(MetricName name, Metric metric) {
        if (!isOfPartition(name)) {
            show(name, metric);
            return;
        }
        synchronized (lock) {
            if (arePartitionsShown) {
                show(name, metric);
            }
        }
    }

    @Override
    public void onMetricRemoved(MetricName name) {
        if (!isOfPartition(name)) {
            super.onMetricRemoved(name);
            return;
        }
        synchronized (lock) {
            super.onMetricRemoved(name);
        }
    }

    /** Applies another filter, also to the metrics that exist. */
    public void updatePredicate(Predicate<MetricName> next) {
        filter = next;
        getMetricsRegistry().allMetrics().forEach((name, metric) -> {
            if (next.test(name)) {
                onMetricAdded(name, metric);
            } else {
                onMetricRemoved(name);
            }
        });
    }

    @Override
    public void shutdown() {
        synchronized (lock) {
            isShutDown = true;
        }
        super.shutdown();
    }

    private void showPartitions() {
        synchronized (lock) {
            if (isShutDown) {
                return;
            }
            arePartitionsShown = true;
            getMetricsRegistry().allMetrics().forEach((name, metric) -> {
                if (isOfPartition(name)) {
                    show(name, metric);
                }
            });
        }
    }

    private void show(MetricName name, Metric metric) {
        if (filter.test(name)) {
            super.onMetricAdded(name, metric);
        }
    }

    private static boolean isOfPartition(MetricName name) {
        String bean = name.getMBeanName();
        return bean.startsWith("kafka.log:type=Log,") || bean.startsWith("kafka.cluster:type=Partition,");
    }
}
