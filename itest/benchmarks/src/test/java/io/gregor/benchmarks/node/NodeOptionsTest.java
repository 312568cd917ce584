package io.gregor.benchmarks.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.benchmarks.cluster.Options;
import io.gregor.benchmarks.cluster.Target;
import org.junit.jupiter.api.Test;

class NodeOptionsTest {
    @Test
    void baselineIsOneMoreTargetAndKafkaComesLast() {
        assertThat(node().targets()).containsExactly(Target.GREGOR, Target.KAFKA);
        assertThat(node("--targets", "kafka,gregor", "--baseline", "old").targets())
                .containsExactly(Target.GREGOR, Target.BASELINE, Target.KAFKA);
    }

    @Test
    void casesChooseTheirLoads() {
        assertThat(NodeBenchmark.chosen(node("--cases", "tls,RESTART")).keySet())
                .containsExactly("produce", "fetch", "handshake", "partitions");
    }

    @Test
    void textThatMatchesNoCaseListsTheCases() {
        assertThatThrownBy(() -> NodeBenchmark.chosen(node("--loads", "fetch", "--cases", "lz4")))
                .hasMessage(
                        "--cases matches none of: consumer; consumer over TLS; consumer over BoringSSL; raw socket");
    }

    @Test
    void filtersAreMeasuredOnlyOnGregor() {
        assertThat(NodeBenchmark.chosen(node())).containsKey("filters");
        assertThat(NodeBenchmark.chosen(node("--targets", "kafka"))).doesNotContainKey("filters");
        assertThatThrownBy(() -> NodeBenchmark.chosen(node("--targets", "kafka", "--loads", "filters")))
                .hasMessage("--loads=filters needs --targets gregor");
    }

    @Test
    void masksAreAlsoMeasuredOnABaseline() {
        assertThat(NodeBenchmark.chosen(node("--targets", "kafka"))).doesNotContainKey("masks");
        assertThat(NodeBenchmark.chosen(node("--targets", "kafka", "--baseline", "old")))
                .containsKey("masks");
    }

    @Test
    void onlyZeroPercentLeavesAWarmUpOut() {
        assertThat(WarmUp.scaled(node(), 4)).isEqualTo(4);
        assertThat(WarmUp.scaled(node("--warmup-percent", "1"), 4)).isEqualTo(1);
        assertThat(WarmUp.scaled(node("--warmup-percent", "0"), 4)).isZero();
    }

    private static Options node(String... arguments) {
        return new Options(NodeBenchmark.SYNTAX, arguments);
    }
}
