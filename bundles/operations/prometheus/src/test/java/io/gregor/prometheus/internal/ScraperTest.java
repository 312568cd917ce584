package io.gregor.prometheus.internal;

import static io.gregor.prometheus.internal.Registries.OPEN_METRICS;
import static io.gregor.prometheus.internal.Registries.named;
import static io.gregor.prometheus.internal.Registries.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.prometheus.internal.GroupLag.PartitionLag;
import io.gregor.prometheus.internal.GroupLag.TopicLag;
import io.gregor.testing.Fake;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScraperTest {
    private static final String GAUGE = "kafka.a:type=B,name=C";

    @AutoClose
    private final Registries node = new Registries();

    /** The attributes of a certificate's MBean and of a filter's. */
    public interface Attributes {
        long getExpiresAtMs();

        long getCalls();

        String getState();

        String getProblem();
    }

    @ParameterizedTest
    @CsvSource({
        "0,0",
        "10,10",
        "-1,-1.0",
        "0.25,0.25",
        "NaN,NaN",
        "Infinity,+Inf",
        "-Infinity,-Inf",
        "1e15,1000000000000000"
    })
    void writesNumbersAsPrometheusReadsThem(double value, String written) throws IOException {
        node.gauge(GAUGE, () -> value);

        assertThat(node.samples()).containsExactly("kafka_a_b_c " + written);
    }

    @Test
    void followsMetricsThatComeGoAndAreReplaced() throws IOException {
        node.gauge(GAUGE, () -> 1);
        node.attribute("old", "x", Map.of(), 1);
        node.samples();

        node.yammer.removeMetric(named(GAUGE));
        node.gauge(GAUGE, () -> 2);
        node.kafka.removeMetric(node.kafka.metricName("x", "old"));
        node.attribute("new", "x", Map.of(), true);

        assertThat(node.samples()).containsExactly("kafka_a_b_c 2", "kafka_server_new_x 1");
    }

    @Test
    void gaugeThatFailsHarmsNoOther() throws IOException {
        node.gauge(GAUGE + ",k=1", () -> {
            throw new IllegalStateException("closed");
        });
        node.gauge(GAUGE + ",k=2", () -> null);
        node.gauge(GAUGE + ",k=3", () -> 3);

        assertThat(node.samples()).containsExactly("kafka_a_b_c{k=\"3\"} 3");
    }

    @Test
    void largeFamilyIsReusedUntilAValueChanges() throws IOException {
        AtomicLong offset = addPartitions();
        byte[] first = node.scraper.scrape("", Set.of()).text().get(0);
        assertThat(node.scraper.scrape("", Set.of()).text().get(0)).isSameAs(first);

        offset.set(42);

        assertThat(node.samples()).hasSize(300).allMatch(line -> line.endsWith(" 42"));
    }

    @Test
    void gzipOfOldAndNewPartsIsTheText() throws IOException {
        addPartitions();
        node.scraper.scrape("", Set.of()).gzip();
        node.gauge(GAUGE, () -> 1);

        Page page = node.scraper.scrape("", Set.of());

        assertThat(new GZIPInputStream(new ByteArrayInputStream(page.gzip())))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(text(page));
    }

    @Test
    void openMetricsHasItsOwnTypeLinesAndOneEnd() throws IOException {
        for (int topic = 0; topic < 200; topic++) {
            node.yammer.newMeter(named("kafka.a:type=B,name=CPerSec,topic=" + topic), "c", TimeUnit.SECONDS);
        }
        assertThat(text(node.scraper.scrape("*/*", Set.of())))
                .contains("# TYPE kafka_a_b_c_total counter\n", "# TYPE kafka_a_b_cpersec untyped\n")
                .doesNotContain("# EOF");

        Page page = node.scraper.scrape(OPEN_METRICS, Set.of());

        assertThat(page.contentType()).startsWith("application/openmetrics-text; version=1.0.0");
        assertThat(text(page))
                .contains("# TYPE kafka_a_b_c counter\n", "# TYPE kafka_a_b_cpersec unknown\n")
                .containsOnlyOnce("# EOF")
                .endsWith("# EOF\n");
    }

    @Test
    void namesSelectMetricsOfEverySource() throws IOException {
        node.gauge(GAUGE, () -> 1);
        addPartitions();

        Page page = node.scraper.scrape("", Set.of("kafka_a_b_c", "process_cpu_seconds_total", "unknown"));

        assertThat(text(page).lines().filter(line -> !line.startsWith("#")).map(line -> line.split(" ")[0]))
                .containsExactly("kafka_a_b_c", "process_cpu_seconds_total");
    }

    @Test
    void jvmHasItsMetricsOnce() throws IOException {
        assertThat(text(node.scraper.scrape("", Set.of())))
                .contains("\njvm_memory_used_bytes{", "\njvm_memory_bytes_max{", "\njvm_gc_collection_seconds_sum{")
                .containsOnlyOnce("\nprocess_open_fds ");
    }

    @Test
    void beanOfGregorAppearsWithoutItsSentences() throws IOException, JMException {
        node.samples();
        Attributes values = Fake.of(
                Attributes.class, Map.of("getExpiresAtMs", 5L, "getCalls", 6L, "getState", "OK", "getProblem", "none"));

        node.beans.registerMBean(
                new StandardMBean(values, Attributes.class), new ObjectName("io.gregor:type=MyFilter,name=\"a,b\""));

        assertThat(node.samples())
                .containsExactly(
                        "gregor_my_filter_calls_total{name=\"a,b\"} 6",
                        "gregor_my_filter_expires_at_ms{name=\"a,b\"} 5",
                        "gregor_my_filter_state{name=\"a,b\",state=\"OK\"} 1");
    }

    @Test
    void lagHasNoSumWhileAPartitionIsUnknown() throws IOException {
        List<PartitionLag> partitions = List.of(new PartitionLag(0, 5, 2L), new PartitionLag(1, 6, null));
        node.groups.add(new GroupLag("g", 3, List.of(new TopicLag("t", partitions))));

        assertThat(node.samples())
                .containsExactly(
                        "kafka_consumergroup_current_offset{consumergroup=\"g\",partition=\"0\",topic=\"t\"} 5",
                        "kafka_consumergroup_current_offset{consumergroup=\"g\",partition=\"1\",topic=\"t\"} 6",
                        "kafka_consumergroup_current_offset_sum{consumergroup=\"g\",topic=\"t\"} 11",
                        "kafka_consumergroup_lag{consumergroup=\"g\",partition=\"0\",topic=\"t\"} 2",
                        "kafka_consumergroup_members{consumergroup=\"g\"} 3");
    }

    @Test
    void groupThatHasMovedAwayIsGone() throws IOException {
        node.groups.add(new GroupLag("g", 3, List.of(new TopicLag("t", List.of(new PartitionLag(0, 5, 2L))))));
        assertThat(node.samples()).hasSize(5);

        node.groups.clear();

        assertThat(node.samples()).isEmpty();
    }

    private AtomicLong addPartitions() {
        AtomicLong offset = new AtomicLong();
        for (int partition = 0; partition < 300; partition++) {
            node.gauge("kafka.log:type=Log,name=LogEndOffset,topic=t,partition=" + partition, () -> offset);
        }
        return offset;
    }
}
