package io.gregor.prometheus.internal;

import io.prometheus.metrics.config.PrometheusProperties;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmClassLoadingMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmCompilationMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.MetricNameFilter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The metrics {@code jvm_*} and {@code process_*} of Prometheus's library. Owned by the thread that scrapes. Leaves out
 * the allocation of each pool, whose listener would run after every collection, also while nobody scrapes.
 */
final class JvmMetrics {
    private final PrometheusRegistry registry = new PrometheusRegistry();

    JvmMetrics(Families families) {
        PrometheusProperties defaults = PrometheusProperties.builder().build();
        JvmBufferPoolMetrics.builder(defaults).register(registry);
        JvmClassLoadingMetrics.builder(defaults).register(registry);
        JvmCompilationMetrics.builder(defaults).register(registry);
        JvmGarbageCollectorMetrics.builder(defaults).register(registry);
        JvmMemoryMetrics.builder(defaults).register(registry);
        JvmRuntimeInfoMetric.builder(defaults).register(registry);
        JvmThreadsMetrics.builder(defaults).register(registry);
        ProcessMetrics.builder(defaults).register(registry);
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        addOldNames(families, "heap", memory::getHeapMemoryUsage);
        addOldNames(families, "nonheap", memory::getNonHeapMemoryUsage);
    }

    /** The names of JMX exporters before version 1, which dashboards still use. */
    private static void addOldNames(Families families, String area, Supplier<MemoryUsage> usage) {
        Name bytes = new Name("jvm_memory_bytes", Map.of("area", area));
        families.add(Series.number(bytes.suffixed("_used"), Type.GAUGE, () -> usage.get().getUsed()));
        families.add(Series.number(bytes.suffixed("_committed"), Type.GAUGE, () -> usage.get().getCommitted()));
        families.add(Series.number(bytes.suffixed("_max"), Type.GAUGE, () -> usage.get().getMax()));
    }

    /** Reads the metrics of these names, or all without a name. */
    MetricSnapshots read(Set<String> names) {
        return names.isEmpty()
                ? registry.scrape()
                : registry.scrape(MetricNameFilter.builder().nameMustBeEqualTo(names).build());
    }
}
