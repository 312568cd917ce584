package io.gregor.node;

import io.gregor.engine.metrics.YammerViews;
import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.plugin.PluginClasses;
import io.gregor.node.internal.start.ClientTelemetryReceivers;
import io.gregor.node.internal.start.NodeMetrics;
import io.gregor.shared.plugin.NamedService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds metrics reporters to Kafka's registry and removes them at run time. This covers those named in
 * {@code metric.reporters} and those that bundles register. The registry closes a removed reporter. A reporter receives
 * changes of the settings that it declares reconfigurable. Shared: any thread.
 */
@Component(immediate = true)
public final class ReporterServices implements NodeReconfigurable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ReporterServices.class);

    private final Handover handover;
    private final NodeConfig config;
    private final Metrics metrics;
    private final KafkaMetricsContext context;
    private final ClusterResource cluster;
    private final ClientTelemetryReceivers telemetry;

    /** The reporters of a predecessor that have not been bound again. */
    private final List<MetricsReporter> inherited;

    private volatile boolean hasLeft;

    /** Starts without reporters. */
    @Activate
    public ReporterServices(
            BundleContext bundle,
            @Reference Handover handover,
            @Reference NodeConfig config,
            @Reference NodeIdentity identity,
            @Reference Metrics metrics) {
        this.handover = handover;
        this.config = config;
        this.metrics = metrics;
        this.context = NodeMetrics.context(config, identity.clusterId());
        this.cluster = new ClusterResource(identity.clusterId());
        this.telemetry = new ClientTelemetryReceivers(bundle);
        this.inherited = new CopyOnWriteArrayList<>(metrics.reporters());
    }

    @Activate
    void activate() {
        inherited.forEach(this::unbindReporter);
        inherited.clear();
    }

    /** While the node runs, the reporters stay in the registry for a successor, because a removed one is closed. */
    @Deactivate
    void deactivate() {
        hasLeft = handover.isNodeRunning();
    }

    /** Adds a reporter. The registry passes all existing metrics to it. */
    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    void bindReporter(ServiceReference<MetricsReporter> reference, MetricsReporter reporter) {
        if (inherited.remove(reporter)) {
            telemetry.add(reporter);
            return;
        }
        try {
            if (!(reporter instanceof JmxReporter)) {
                YammerViews.INSTANCE.addReader(reporter);
            }
            NamedService.configure(reference, reporter, config.values());
            reporter.contextChange(context);
            EngineThread.run(
                    PluginClasses.contextFor(reporter.getClass(), Metrics.class.getClassLoader()),
                    () -> metrics.addReporter(reporter));
            if (reporter instanceof ClusterResourceListener listener) {
                listener.onUpdate(cluster);
            }
            telemetry.add(reporter);
            LOGGER.info(
                    "metrics reporter is used: reporter={}", reporter.getClass().getName());
        } catch (RuntimeException | LinkageError fault) {
            LOGGER.error(
                    "cannot add metrics reporter: reporter={}",
                    reporter.getClass().getName(),
                    fault);
        }
    }

    void unbindReporter(MetricsReporter reporter) {
        if (hasLeft) {
            telemetry.remove(reporter);
            return;
        }
        try {
            telemetry.remove(reporter);
            metrics.removeReporter(reporter);
        } catch (RuntimeException | LinkageError fault) {
            LOGGER.error(
                    "cannot close metrics reporter: reporter={}",
                    reporter.getClass().getName(),
                    fault);
        }
        YammerViews.INSTANCE.removeReader(reporter);
    }

    @Override
    public boolean owns(String key) {
        return metrics.reporters().stream()
                .anyMatch(reporter -> reporter.reconfigurableConfigs().contains(key));
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        List<MetricsReporter> affected = metrics.reporters().stream()
                .filter(reporter -> reporter.reconfigurableConfigs().stream().anyMatch(change.keys()::contains))
                .toList();
        Map<String, Object> values = new HashMap<>(change.after().values().originals());
        values.putAll(change.after().values().values());
        affected.forEach(reporter -> reporter.validateReconfiguration(values));
        return PreparedChange.of(() -> affected.forEach(reporter -> reporter.reconfigure(values)));
    }
}
