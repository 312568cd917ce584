package io.gregor.replication;

import static io.gregor.shared.keys.GregorConfigs.PRODUCER_ENTRIES_MAX_CONFIG;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.HeapBudget;
import io.gregor.internal.node.HeapShare;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.replication.ProducerLimit;
import io.gregor.internal.storage.Logs;
import io.gregor.replication.internal.producer.EarlyExpiry;
import io.gregor.replication.internal.producer.EntrySize;
import io.gregor.replication.internal.producer.ProducerBudget;
import io.gregor.replication.internal.producer.ProducerLimitMetrics;
import io.gregor.shared.jmx.PlatformBeans;
import io.gregor.shared.services.ServiceRegistrations;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.utils.Time;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * The component that offers the {@link ProducerLimit}, with its setting and its MBean. It hands nothing over: a
 * successor counts the logs, as after a start. Owned by DS.
 */
@Component(configurationPid = Configurations.BROKER, configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class BrokerProducerLimit {
    private static final String BEAN = "io.gregor:type=ProducerLimit";
    private static final long UPKEEP_INTERVAL_MS = 5_000;

    private final ServiceRegistrations services;
    private final List<ScheduledFuture<?>> tasks;
    private final Runnable endDraw;

    /** Applies changes of the limit. Owned by the reconfiguration thread. */
    private record Setting(ProducerBudget budget) implements NodeReconfigurable {
        @Override
        public boolean owns(String key) {
            return key.equals(PRODUCER_ENTRIES_MAX_CONFIG);
        }

        @Override
        public PreparedChange prepare(ConfigChange change) {
            return PreparedChange.of(() -> budget.limit(change.after().values().getInt(PRODUCER_ENTRIES_MAX_CONFIG)));
        }
    }

    /** Expiry has a task of its own, because it waits for a log whose disk hangs. */
    @Activate
    public BrokerProducerLimit(
            BundleContext context, @Reference NodeConfig node, @Reference Logs logs, @Reference HeapBudget heap)
            throws JMException {
        EntrySize size = new EntrySize(logs.manager(), Time.SYSTEM);
        ProducerBudget budget = new ProducerBudget(logs.manager(), heap, size::bytes, Time.SYSTEM);
        budget.limit(node.values().getInt(PRODUCER_ENTRIES_MAX_CONFIG));
        if (JmxReporter.compilePredicate(node.values().originals()).test(BEAN)) {
            PlatformBeans.replace(new ObjectName(BEAN), new StandardMBean(budget, ProducerLimitMetrics.class));
        }
        budget.settle();
        this.endDraw = heap.draw(HeapShare.PRODUCERS, budget);
        EarlyExpiry expiry = new EarlyExpiry(
                logs.manager(), () -> heap.warning(HeapShare.PRODUCERS).isPresent(), Time.SYSTEM);
        this.tasks = List.of(
                schedule(logs, "producer-size", size),
                schedule(logs, "producer-accounts", budget::settle),
                schedule(logs, "producer-expiry", expiry));
        this.services = new ServiceRegistrations(context, Role.BROKER);
        services.add(NodeReconfigurable.class, new Setting(budget));
        services.add(ProducerLimit.class, budget);
    }

    private static ScheduledFuture<?> schedule(Logs logs, String name, Runnable task) {
        return logs.scheduler().schedule(name, task, UPKEEP_INTERVAL_MS, UPKEEP_INTERVAL_MS);
    }

    @Deactivate
    public void close() throws JMException {
        services.close();
        endDraw.run();
        tasks.forEach(task -> task.cancel(false));
        PlatformBeans.remove(new ObjectName(BEAN));
    }
}
