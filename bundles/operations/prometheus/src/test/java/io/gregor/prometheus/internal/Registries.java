package io.gregor.prometheus.internal;

import com.yammer.metrics.core.Gauge;
import com.yammer.metrics.core.MetricName;
import com.yammer.metrics.core.MetricsRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.apache.kafka.common.metrics.Metrics;

/** Real, empty registries with a scraper. Owned by the test thread. */
final class Registries implements AutoCloseable {
    static final String OPEN_METRICS = "application/openmetrics-text;version=1.0.0,text/plain;q=0.5";

    final MetricsRegistry yammer = new MetricsRegistry();
    final Metrics kafka = new Metrics();
    final MBeanServer beans = MBeanServerFactory.newMBeanServer();
    final List<GroupLag> groups = new ArrayList<>();
    int leftOut;
    final Scraper scraper =
            new Scraper(new Sources(yammer, kafka, beans, List::of, () -> new Lag(groups, leftOut), Optional::empty));

    static MetricName named(String bean) {
        return new MetricName("group", "type", "name", null, bean);
    }

    void gauge(String bean, Supplier<Object> value) {
        yammer.newGauge(named(bean), new Gauge<Object>() {
            @Override
            public Object value() {
                return value.get();
            }
        });
    }

    void attribute(String group, String name, Map<String, String> tags, Object value) {
        org.apache.kafka.common.metrics.Gauge<Object> gauge = (config, nowMs) -> value;
        kafka.addMetric(kafka.metricName(name, group, tags), gauge);
    }

    /** The samples of a scrape, without those of the JVM. */
    List<String> samples() throws IOException {
        return text(scraper.scrape("", Set.of()))
                .lines()
                .filter(line -> !line.matches("(#|jvm_|process_|kafka_server_kafka_metrics_count).*"))
                .toList();
    }

    static String text(Page page) {
        StringBuilder text = new StringBuilder();
        page.text().forEach(piece -> text.append(new String(piece, StandardCharsets.UTF_8)));
        return text.toString();
    }

    @Override
    public void close() {
        scraper.close();
        yammer.shutdown();
        kafka.close();
    }
}
