package org.apache.kafka.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistry;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FilteringJmxReporterTest {
    private final MetricsRegistry registry = new MetricsRegistry();
    private final List<Runnable> beforeFirstUse = new ArrayList<>();
    private FilteringJmxReporter reporter = new FilteringJmxReporter(registry, name -> true, beforeFirstUse::add);

    @BeforeEach
    void start() {
        reporter.start();
        add("kafka.log", "Log", "log");
        add("kafka.cluster", "Partition", "partition");
        add("kafka.log", "LogManager", "other");
    }

    @AfterEach
    void stop() {
        reporter.shutdown();
    }

    @Test
    void partitionsAreLeftOutAtFirst() throws JMException {
        reporter.updatePredicate(name -> true);

        assertThat(beans()).containsExactly("other");
    }

    @Test
    void firstUseShowsThePartitionsThatStillExistAndAllLaterOnes() throws JMException {
        registry.removeMetric(add("kafka.log", "Log", "deleted"));

        beforeFirstUse.forEach(Runnable::run);
        add("kafka.log", "Log", "later");
        registry.removeMetric(add("kafka.log", "Log", "deletedLater"));

        assertThat(beans()).containsExactlyInAnyOrder("log", "partition", "other", "later");
    }

    @Test
    void filterAppliesToAllMetrics() throws JMException {
        reporter.updatePredicate(name -> name.getName().equals("log"));

        beforeFirstUse.forEach(Runnable::run);

        assertThat(beans()).containsExactly("log");
    }

    @Test
    void nothingIsShownAfterShutdown() throws JMException {
        reporter.shutdown();

        beforeFirstUse.forEach(Runnable::run);

        assertThat(beans()).isEmpty();
    }

    @Test
    void ordinaryServerGetsAllBeansAtOnce() throws JMException {
        reporter.shutdown();
        reporter = new FilteringJmxReporter(registry, name -> true);
        reporter.start();

        add("kafka.log", "Log", "later");

        assertThat(beans()).containsExactlyInAnyOrder("log", "partition", "other", "later");
    }

    private MetricName add(String domain, String type, String name) {
        MetricName metric = new KafkaMetricsGroup(domain, type).metricName(name, Map.of("test", "filter"));
        registry.newCounter(metric);
        return metric;
    }

    private static List<String> beans() throws JMException {
        return ManagementFactory.getPlatformMBeanServer().queryNames(new ObjectName("*:test=filter,*"), null).stream()
                .map(bean -> bean.getKeyProperty("name"))
                .toList();
    }
}
