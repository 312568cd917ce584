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
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.utils.Utils;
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

    @Test
    void kafkaCopiesCompactsAndServesBatchesThatOutgrewTheLimit(@TempDir Path directory) {
        try (Cluster cluster = new Cluster(
                directory,
                spec -> spec.id() == 3 ? new KafkaNode(spec, RunOptions.requireKafkaLibs()) : new GregorNode(spec))) {
            cluster.start();
            TopicPartition partition = cluster.topics().create("grown", List.of(1, 3, 2));
            List.of(1, 2).forEach(id -> new Operator(cluster.spec(id).home()).run("plugin:enable transforms"));
            Operator operator = new Operator(cluster.spec(1).home());
            operator.run("topic:set grown segment.bytes=4000000 min.cleanable.dirty.ratio=0.01");
            operator.run("transform:set grown origin --on write --force --connect transforms=h"
                    + " --connect transforms.h.type=org.apache.kafka.connect.transforms.InsertHeader"
                    + " --connect transforms.h.header=origin --connect transforms.h.value.literal="
                    + "o".repeat(2_500));
            for (int round = 0; round < 3; round++) {
                SimpleRecord[] records = IntStream.range(0, 1_000)
                        .mapToObj(key -> new SimpleRecord(
                                System.currentTimeMillis(),
                                Utils.utf8("k" + key),
                                Utils.utf8("{\"note\":\"" + "n".repeat(970) + "\"}")))
                        .toArray(SimpleRecord[]::new);
                ProduceRequest full = Batches.produce(partition, MemoryRecords.withRecords(Compression.NONE, records));
                assertThat(Batches.result(cluster.call(1, full))).isEqualTo("offset " + round * 1_000);
            }
            cluster.logs().assertSame(partition);

            operator.run("topic:set grown cleanup.policy=compact");
            cluster.kill(1);
            cluster.topics().awaitState(partition, state -> state.leader() == 3);

            Waits.soon().until(() -> cluster.clients().read(partition).size() == 2_000);
        }
    }
}
