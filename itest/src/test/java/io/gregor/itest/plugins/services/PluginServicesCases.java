package io.gregor.itest.plugins.services;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A plugin on three brokers, which reach each other over SASL_SSL. */
public class PluginServicesCases {
    private final List<Integer> deployed = new ArrayList<>(Cluster.BROKERS);
    private Cluster cluster;

    @BeforeEach
    void deploy() throws IOException {
        cluster = SharedCluster.borrow();
        for (int broker : deployed) {
            ProbeClient.deploy(cluster.spec(broker).home(), "1.0.0");
        }
        deployed.forEach(broker -> soon().until(() ->
                cluster.shell(broker, "plugin:list state=live").output().contains(ProbeClient.NAME)));
    }

    @AfterEach
    void remove() {
        deployed.forEach(broker -> cluster.shell(broker, "plugin:remove " + ProbeClient.NAME));
        deployed.forEach(broker -> soon().until(
                        () -> !cluster.shell(broker, "plugin:list").output().contains(ProbeClient.NAME)));
        Waits.get(cluster.admin().deleteTopics(List.of("__gregor_state_probe")).all());
    }

    @Test
    void usesATopicThatIsLedElsewhereWhileLeaderAndListenerMove() {
        TopicPartition partition = cluster.topics().create("elsewhere", List.of(2, 3));
        call(1, "follow elsewhere");
        assertThat(call(1, "append elsewhere a")).isEqualTo("elsewhere-0@0");
        assertThat(call(1, "directories")).isEqualTo("[1, 2, 3]");

        cluster.topics().moveLeader(partition, 3);
        assertThat(call(1, "append elsewhere b")).isEqualTo("elsewhere-0@1");
        assertThat(cluster.shell(3, "listener:set REPLICATION address=127.0.0.1:" + GregorProcess.freePort())
                        .status())
                .isZero();
        assertThat(call(1, "append elsewhere c")).isEqualTo("elsewhere-0@2");

        soon().untilAsserted(() -> assertThat(call(1, "seen elsewhere")).isEqualTo("a b c"));
        assertThat(call(1, "directories")).isEqualTo("[1, 2, 3]");
        assertThat(call(1, "topic elsewhere")).contains("leader=3", "replicas=[3, 2]");
        assertThat(call(1, "brokers")).contains("id=3, rack=Optional[");
    }

    @Test
    void threeBrokersCountWithoutALossWhileTheLeaderMoves() {
        TopicPartition state = new TopicPartition("__gregor_state_probe", 0);
        deployed.forEach(broker -> call(broker, "read count"));

        List<CompletableFuture<String>> counting = deployed.stream()
                .map(broker -> Background.supply(() -> call(broker, "count 15")))
                .toList();
        cluster.topics().moveLeader(state, cluster.topics().state(state).leader() % 3 + 1);

        assertThat(counting.stream().map(Waits::get)).containsOnly("counted");
        soon().untilAsserted(() -> assertThat(call(1, "read count")).isEqualTo("45"));
    }

    @Test
    void oneOfTheOthersTakesTheTaskOfARemovedPlugin() {
        Map.Entry<Integer, Long> first = awaitHolder();
        call(first.getKey(), "put colour green");

        deployed.remove(first.getKey());
        cluster.shell(first.getKey(), "plugin:remove " + ProbeClient.NAME);

        Map.Entry<Integer, Long> next = awaitSuccessor(first);
        assertThat(call(next.getKey(), "read colour")).isEqualTo("green");
        assertThat(deployed)
                .filteredOn(broker -> cluster.logText(broker).contains("runs task=probe epoch=" + next.getValue()))
                .hasSize(1);
    }

    /** It takes the time of a lease. */
    @Test
    @LongRun(property = "gregor.it.lease")
    void pausedHolderIsReplaced() {
        Map.Entry<Integer, Long> first = awaitHolder();
        cluster.topics().moveLeader(new TopicPartition("__gregor_state_probe", 0), first.getKey());

        deployed.remove(first.getKey());
        cluster.pause(first.getKey());
        Map.Entry<Integer, Long> next = awaitSuccessor(first);
        cluster.resume(first.getKey());
        deployed.add(first.getKey());

        assertThat(call(first.getKey(), "epoch")).isEqualTo("0");
        cluster.awaitUnfenced();
        assertThat(awaitHolder()).isEqualTo(next);
    }

    private Map.Entry<Integer, Long> awaitSuccessor(Map.Entry<Integer, Long> first) {
        Map.Entry<Integer, Long> next = awaitHolder();
        assertThat(next.getValue()).isGreaterThan(first.getValue());
        assertThat(call(next.getKey(), "read epochs"))
                .containsSubsequence(first.getValue() + " ", next.getValue() + " ");
        return next;
    }

    private Map.Entry<Integer, Long> awaitHolder() {
        return soon().until(
                        () -> deployed.stream()
                                .map(broker -> Map.entry(broker, Long.valueOf(call(broker, "epoch"))))
                                .filter(held -> held.getValue() > 0)
                                .toList(),
                        holders -> holders.size() == 1)
                .get(0);
    }

    private String call(int broker, String command) {
        return ProbeClient.call(cluster.spec(broker).port(), command);
    }
}
