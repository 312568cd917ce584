package io.gregor.plugins.internal.named;

import com.yammer.metrics.Metrics;
import com.yammer.metrics.core.MetricsRegistryListener;
import com.yammer.metrics.reporting.AbstractReporter;
import io.gregor.engine.metrics.YammerViews;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.resident.plugins.NamedInstancesState.Reporter;
import io.gregor.shared.plugin.NamedService;
import java.lang.management.ManagementFactory;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import kafka.metrics.KafkaMetricsReporter;
import kafka.metrics.KafkaMetricsReporterMBean;
import kafka.utils.VerifiableProperties;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running instance of a class that {@code kafka.metrics.reporters} names. Kafka never stops these reporters, so their
 * interface has no way to; {@link #close} uses each way that the instance offers. Owned by {@code YammerReporters}.
 */
public final class YammerReporter implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(YammerReporter.class);

    private final KafkaMetricsReporter instance;
    private @Nullable ObjectName bean;

    private YammerReporter(KafkaMetricsReporter instance) {
        this.instance = instance;
    }

    /**
     * Loads the class without instantiating it. Some reporters allow only one instance, ever.
     *
     * @throws ConfigException with key, value and reason
     */
    public static Class<? extends KafkaMetricsReporter> load(NamedService named, ClassLoader loader) {
        return NamedInstance.load(named, KafkaMetricsReporter.class, loader);
    }

    /**
     * Instantiates and initializes the class.
     *
     * @throws ConfigException with key, value and reason
     */
    public static YammerReporter start(
            NamedService named, ClassLoader loader, Map<String, Object> values, ClusterResource cluster) {
        Class<? extends KafkaMetricsReporter> type = load(named, loader);
        return NamedInstance.call(named, type, loader, () -> {
            YammerReporter reporter = new YammerReporter(Utils.newInstance(type));
            try {
                reporter.init(values, cluster);
            } catch (RuntimeException | LinkageError fault) {
                reporter.close();
                throw fault;
            }
            return reporter;
        });
    }

    private void init(Map<String, Object> values, ClusterResource cluster) {
        YammerViews.INSTANCE.addReader(instance);
        instance.init(VerifiableProperties.apply(values));
        if (instance instanceof ClusterResourceListener listener) {
            listener.onUpdate(cluster);
        }
    }

    /** The reporter that a previous version of this bundle has started. */
    public static YammerReporter of(Reporter left) {
        YammerReporter taken = new YammerReporter(left.instance());
        taken.bean = left.bean();
        return taken;
    }

    /** For the next version of this bundle. */
    public Reporter state() {
        return new Reporter(instance, bean);
    }

    /** The class of the instance. */
    public Class<?> type() {
        return instance.getClass();
    }

    /** Registers the instance's MBean, if it is one. The previous version must be closed by then. */
    public void registerBean() {
        if (instance instanceof KafkaMetricsReporterMBean managed) {
            try {
                ObjectName name = new ObjectName(managed.getMBeanName());
                ManagementFactory.getPlatformMBeanServer().registerMBean(instance, name);
                bean = name;
            } catch (JMException | RuntimeException fault) {
                LOGGER.warn("a reporter has no MBean: reporter={} reason={}", type().getName(), fault.toString());
            }
        }
    }

    @Override
    public void close() {
        EngineThread.run(type().getClassLoader(), () -> {
            if (instance instanceof MetricsRegistryListener listener) {
                KafkaYammerMetrics.defaultRegistry().removeListener(listener);
                Metrics.defaultRegistry().removeListener(listener);
            }
            if (instance instanceof KafkaMetricsReporterMBean managed) {
                closeQuietly(managed::stopReporter);
            }
            if (instance instanceof AbstractReporter ofYammer) {
                closeQuietly(ofYammer::shutdown);
            }
            if (instance instanceof AutoCloseable closeable) {
                closeQuietly(closeable);
            }
        });
        ObjectName registered = bean;
        if (registered != null) {
            closeQuietly(() -> ManagementFactory.getPlatformMBeanServer().unregisterMBean(registered));
        }
        YammerViews.INSTANCE.removeReader(instance);
    }

    private void closeQuietly(AutoCloseable step) {
        Utils.closeQuietly(step, type().getName());
    }
}
