package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.shipped.Batches;
import io.gregor.itest.shipped.Operator;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.requests.ProduceRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower that is Kafka's copies batches with gaps, recognizes their retries when it leads, and recovers them after a kill. */
@LongRun(property = "gregor.it.contracts")
class DeadLettersBesideKafkaIT {
    @Test
    void kafkaFollowsAndTakesOver(@TempDir Path directory) {
        try (Cluster cluster = new Cluster(
                directory,
                spec -> spec.id() == 3 ? new KafkaNode(spec, RunOptions.requireKafkaLibs()) : new GregorNode(spec))) {
            cluster.start();
            TopicPartition partition = cluster.topics().create("gaps", List.of(1, 3, 2));
            List.of(1, 2).forEach(id -> new Operator(cluster.spec(id).home()).run("plugin:enable contracts"));
            Operator operator = new Operator(cluster.spec(1).home());
            String command = "contract:set gaps --rule 'value > 0' --mode dead-letter";
            assertThat(operator.refusal(command)).contains("run Kafka");
            operator.run(command + " --force");
            List<ProduceRequest> requests = List.of(
                    Batches.produce(partition, Compression.lz4().build(), 0, "-1", "2", "-3"),
                    Batches.produce(partition, Compression.NONE, 3, "-4"));
            assertThat(requests.stream().map(one -> Batches.result(cluster.call(1, one))))
                    .containsExactly("offset 0", "offset 3");
            cluster.logs().assertSame(partition);

            cluster.kill(1);
            cluster.topics().awaitState(partition, state -> state.leader() == 3);

            Waits.soon()
                    .untilAsserted(() -> assertThat(requests.stream().map(one -> Batches.result(cluster.call(3, one))))
                            .containsExactly("offset 0", "offset 3"));
            cluster.kill(3);
            cluster.restart(1, 3);
            cluster.logs().assertSame(partition);
            assertThat(cluster.clients().read(partition)).containsExactly("2");
        }
    }
}
