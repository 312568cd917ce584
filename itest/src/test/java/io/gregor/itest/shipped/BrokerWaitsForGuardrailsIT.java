package io.gregor.itest.shipped;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.itest.Background;
import io.gregor.itest.NodeJmx;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.cluster.Waits;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteTopicsRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker that starts without the cluster's guard rails serves replicas at once, and clients later. */
class BrokerWaitsForGuardrailsIT {
    private static final int LATE = 3;
    private static final int LONG_MS = 600_000;

    @TempDir
    Path folder;

    @Test
    void clientsWaitForThePluginOrForTheLimit() throws Exception {
        try (Cluster cluster = new Cluster(folder, List.of(1), spec -> node(spec, LONG_MS))) {
            cluster.add(1);
            Operator first = new Operator(cluster.spec(1).home());
            first.run("plugin:enable guardrails --cluster");
            first.run("guardrail:set kept no-delete --mode refuse");
            TopicPartition orders = cluster.topics().create("orders", List.of(1));

            cluster.add(LATE);
            assertThat(deleteOrders(cluster)).containsOnlyKeys(Errors.POLICY_VIOLATION);

            Operator late = new Operator(cluster.spec(LATE).home());
            late.run("plugin:disable guardrails");
            cluster.topics().reassign(orders, List.of(LATE, 1));
            cluster.topics().awaitIsr(orders, LATE, 1);
            replicatesWhileClientsWait(cluster, late);

            late.run("plugin:disable guardrails");
            cluster.stop(LATE);
            cluster.restartAs(LATE, spec -> node(spec, 500));
            try (NodeJmx jmx = cluster.jmx(LATE)) {
                Callable<Double> missing = () -> jmx.number("kafka.server:type=gregor-node", "guardrails-missing");
                soon().untilAsserted(() ->
                        assertThat(late.run("node:status")).contains("without the cluster's guard rails", "ready"));
                assertThat(missing.call()).isOne();
                late.run("plugin:enable guardrails");
                soon().until(missing, value -> value == 0);
            }
        }
    }

    /** The waiting broker follows one partition, and leads another whose follower has to rejoin the ISR. */
    private static void replicatesWhileClientsWait(Cluster cluster, Operator late) {
        TopicPartition led = cluster.topics().create("led", List.of(LATE));
        cluster.clients().write(led, List.of("before"));
        cluster.stop(LATE);
        cluster.topics().reassign(led, List.of(LATE, 1));
        CompletableFuture<Void> start = Background.run(() -> cluster.restart(LATE));

        soon().untilAsserted(() -> assertThat(
                        cluster.topics().statesAt(1, "orders", "led").values())
                .hasSize(2)
                .allMatch(state -> state.isr().size() == 2));
        soon().ignoreExceptions().untilAsserted(() -> assertThat(late.run("node:status"))
                .contains("starting: waiting for the guard rails"));
        assertThatThrownBy(() -> deleteOrders(cluster)).isInstanceOf(UncheckedIOException.class);
        assertThat(start).isNotDone();

        late.run("plugin:enable guardrails");
        Waits.get(start);
        assertThat(deleteOrders(cluster)).containsOnlyKeys(Errors.POLICY_VIOLATION);
    }

    private static Map<Errors, Integer> deleteOrders(Cluster cluster) {
        DeleteTopicsRequestData data =
                new DeleteTopicsRequestData().setTopicNames(List.of("orders")).setTimeoutMs(30_000);
        return cluster.call(LATE, new DeleteTopicsRequest.Builder(data).build((short) 5))
                .errorCounts();
    }

    private static GregorNode node(NodeSpec spec, int waitMs) {
        return new GregorNode(spec.with(
                List.of("gregor.cluster.secret=the-secret-of-this-test", "gregor.guardrails.wait.ms=" + waitMs)));
    }
}
