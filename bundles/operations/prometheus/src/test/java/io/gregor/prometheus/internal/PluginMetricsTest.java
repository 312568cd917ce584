package io.gregor.prometheus.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.api.metrics.PluginMetrics;
import io.gregor.internal.plugin.ServingState;
import io.gregor.internal.resident.node.PluginMetricsRegistry;
import io.gregor.testing.FakeBundle;
import io.gregor.testing.FakePluginMetrics;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.osgi.framework.BundleEvent;

/** From a plugin's call, through the MBeans, to the page. */
class PluginMetricsTest {
    @AutoClose
    private final Registries node = new Registries();

    private final PluginMetricsRegistry registry = new PluginMetricsRegistry(() -> node.beans);
    private final PluginMetrics first = start(1, "shop");

    private PluginMetrics start(long id, String plugin) {
        return registry.getService(FakeBundle.plugin(id, plugin).bundle(), null);
    }

    private void stop(long id) {
        registry.bundleChanged(new BundleEvent(
                BundleEvent.STOPPED, FakeBundle.plugin(id, "shop").bundle()));
    }

    @Test
    void eachKindHasItsName() throws IOException {
        first.counter("unused");
        first.counter("refused", "topic").add(3, "orders");
        first.gauge("keys").track(() -> 7);
        PluginMetrics.Timing timing = first.timing("lookup");
        IntStream.rangeClosed(1, 100).forEach(ms -> timing.record(ms * 1_000_000L));

        assertThat(node.samples())
                .contains(
                        "plugin_unused_total{plugin=\"shop\"} 0",
                        "plugin_refused_total{plugin=\"shop\",topic=\"orders\"} 3",
                        "plugin_keys{plugin=\"shop\"} 7",
                        "plugin_lookup_time_ms{plugin=\"shop\",quantile=\"0.50\"} 50",
                        "plugin_lookup_time_ms{plugin=\"shop\",quantile=\"0.999\"} 100",
                        "plugin_lookup_time_ms_count{plugin=\"shop\"} 100",
                        "plugin_lookup_time_ms_sum{plugin=\"shop\"} 5050");
    }

    @Test
    void percentilesForgetOldDurations() throws IOException {
        PluginMetrics.Timing timing = first.timing("lookup");
        IntStream.range(0, 2_048).forEach(i -> timing.record(i < 1_024 ? 9_000_000 : 1_000_000));

        assertThat(node.samples()).contains("plugin_lookup_time_ms{plugin=\"shop\",quantile=\"0.999\"} 1");
    }

    @Test
    void theNextVersionContinuesWhatItDeclaresInAnyOrderOfLabels() throws IOException {
        first.counter("refused", "topic", "client").increment("orders", "app");
        first.counter("dropped").increment();
        start(3, "other").counter("refused").increment();
        PluginMetrics.Counter next = start(2, "shop").counter("refused", "client", "topic");

        stop(1);
        next.increment("app", "orders");

        assertThat(next.counts()).isEqualTo(Map.of(List.of("app", "orders"), 2L));
        assertThat(node.samples())
                .containsExactly(
                        "plugin_refused_total{client=\"app\",plugin=\"shop\",topic=\"orders\"} 2",
                        "plugin_refused_total{plugin=\"other\"} 1");
    }

    @Test
    void theServingVersionSuppliesAGauge() throws IOException {
        first.gauge("version").track(() -> 1);
        start(2, "shop").gauge("version").track(() -> 2);

        for (ServingState state : List.of(ServingState.STAGED, ServingState.trial(10), ServingState.REMOVED)) {
            registry.servingStates(Map.of(2L, state));
            assertThat(node.samples()).containsExactly("plugin_version{plugin=\"shop\"} 1");
        }
        registry.servingStates(Map.of(1L, ServingState.REPLACED));
        assertThat(node.samples()).containsExactly("plugin_version{plugin=\"shop\"} 2");
    }

    @Test
    void aDeactivationEndsGaugesButNotCounts() throws IOException {
        first.gauge("keys").track(() -> 1);
        first.counter("refused").increment();

        registry.ungetService(FakeBundle.plugin(1, "shop").bundle(), null, first);

        assertThat(node.samples()).containsExactly("plugin_refused_total{plugin=\"shop\"} 1");
    }

    @Test
    void aStoppedPluginLeavesNothingEvenIfItsThreadContinues() throws IOException {
        PluginMetrics.Counter counter = first.counter("refused", "topic");
        PluginMetrics.Gauge gauge = first.gauge("keys");
        start(2, "shop").gauge("keys");
        counter.increment("orders");

        stop(1);
        counter.increment("late");
        gauge.track(() -> 1);

        assertThat(node.samples()).isEmpty();
        assertThatThrownBy(() -> first.counter("late")).hasMessageContaining("has stopped");
        assertThat(start(3, "shop").counter("refused", "topic").counts()).isEmpty();
    }

    @Test
    void seriesBeyondTheLimitAreSummedUntilThereIsRoom() throws IOException {
        PluginMetrics.Counter counter = first.counter("refused", "client");
        PluginMetrics.Gauge gauge = first.gauge("keys", "client");
        IntStream.range(0, 5_000).parallel().forEach(i -> {
            counter.increment("c" + i);
            gauge.track(() -> i, "c" + i);
        });
        assertThat(node.samples())
                .hasSize(2_001)
                .contains("plugin_refused_total{client=\"(others)\",plugin=\"shop\"} 4000");

        counter.removeIf(values -> values.get(0).startsWith("c"));
        gauge.removeIf(values -> true);
        counter.increment("new");

        assertThat(node.samples()).hasSize(2).contains("plugin_refused_total{client=\"new\",plugin=\"shop\"} 1");
    }

    @Test
    void aLabelValueMayBeAnyText() throws IOException {
        first.counter("seen", "a", "b", "c").increment("\"x\",y=*?\n\\", null, "z".repeat(30_000));

        assertThat(node.samples())
                .containsExactly("plugin_seen_total{a=\"\\\"x\\\",y=*?\\n\\\\\",b=\"\",c=\"" + "z".repeat(255)
                        + "\",plugin=\"shop\"} 1");
    }

    @Test
    void aGaugeThatThrowsIsNotANumber() throws IOException {
        first.gauge("keys").track(() -> Double.parseDouble("none"));

        assertThat(node.samples()).containsExactly("plugin_keys{plugin=\"shop\"} NaN");
    }

    @Test
    void theNodeAndTheFakeRefuseTheSameMistakes() {
        for (PluginMetrics metrics : List.of(first, new FakePluginMetrics())) {
            assertThatThrownBy(() -> metrics.counter("bad-name")).hasMessageContaining("metric=bad-name must be");
            assertThatThrownBy(() -> metrics.gauge("a_total")).hasMessageContaining("must not end in");
            assertThatThrownBy(() -> metrics.timing("a", "type")).hasMessageContaining("labels=[type]");
            assertThatThrownBy(() -> metrics.counter("a", "topic").increment()).hasMessageContaining("values=0");
            assertThatThrownBy(() -> metrics.counter("a").add(-1)).hasMessageContaining("amount=-1");
        }
        assertThatThrownBy(() -> IntStream.rangeClosed(0, 100).forEach(i -> first.counter("m" + i)))
                .hasMessageContaining("limit=100");
    }
}
