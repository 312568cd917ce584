package io.gregor.prometheus.internal;

import com.yammer.metrics.core.MetricsRegistry;
import io.gregor.internal.plugin.Plugins.Plugin;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.management.MBeanServer;
import org.apache.kafka.common.metrics.Metrics;

/**
 * Where a node has its metrics. Immutable.
 *
 * @param groups may block
 * @param version of the release that runs; empty for a moment in an update
 */
public record Sources(
        MetricsRegistry yammer,
        Metrics kafka,
        MBeanServer beans,
        Supplier<List<Plugin>> plugins,
        Supplier<Lag> groups,
        Supplier<Optional<String>> version) {}
