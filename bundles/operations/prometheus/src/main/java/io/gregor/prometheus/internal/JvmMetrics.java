package io.gregor.prometheus.internal;

import com.sun.management.UnixOperatingSystemMXBean;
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
import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.MemoryUsage;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The metrics {@code jvm_*} and {@code process_*} of Prometheus's library. Owned by the thread that scrapes. Leaves out
 * the allocation of each pool, whose listener would run after every collection, also while nobody scrapes.
 */
final class JvmMetrics {
    private static final String OPEN_FILES = "process_open_fds";
    private static final File DESCRIPTORS = new File("/proc/self/fd");

    /** The library lists every open file, and stops all threads to look for deadlocks. */
    private static final Set<String> TOO_DEAR =
            Set.of(OPEN_FILES, "jvm_threads_deadlocked", "jvm_threads_deadlocked_monitor");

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
        families.add(Series.number(new Name(OPEN_FILES, Map.of()), Type.GAUGE, JvmMetrics::openFiles));
    }

    /** Since Linux 6.2, the size of the directory is the number of its entries. */
    private static @Nullable Long openFiles() {
        long size = DESCRIPTORS.length();
        if (size > 0) {
            return size;
        }
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getOpenFileDescriptorCount()
                : null;
    }

    /** The names of JMX exporters before version 1, which dashboards still use. */
    private static void addOldNames(Families families, String area, Supplier<MemoryUsage> usage) {
        Name bytes = new Name("jvm_memory_bytes", Map.of("area", area));
        families.add(Series.number(
                bytes.suffixed("_used"), Type.GAUGE, () -> usage.get().getUsed()));
        families.add(Series.number(
                bytes.suffixed("_committed"), Type.GAUGE, () -> usage.get().getCommitted()));
        families.add(Series.number(
                bytes.suffixed("_max"), Type.GAUGE, () -> usage.get().getMax()));
    }

    /** Reads the metrics of these names, or all without a name. */
    MetricSnapshots read(Set<String> names) {
        return registry.scrape(MetricNameFilter.builder()
                .nameMustBeEqualTo(names)
                .nameMustNotBeEqualTo(TOO_DEAR)
                .build());
    }
}
