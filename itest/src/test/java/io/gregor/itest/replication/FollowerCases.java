package io.gregor.itest.replication;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.NodeJmx;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.ClusterClients;
import io.gregor.itest.cluster.ClusterTopics;
import io.gregor.itest.cluster.ReplicaLogs;
import io.gregor.itest.cluster.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

/** Followers serve consumers, delete and compact their logs, and change their fetcher threads. */
public class FollowerCases {
    private static final String SMALL_SEGMENTS = "segment.bytes=1048576";

    private final Cluster cluster = SharedCluster.borrow();
    private final ClusterTopics topics = cluster.topics();
    private final ClusterClients clients = cluster.clients();
    private final ReplicaLogs logs = cluster.logs();

    @Test
    void aConsumerReadsFromTheReplicaInItsRack() {
        TopicPartition partition = topics.create("rack", List.of(1, 2, 3));
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = clients.consumer("client.rack=rack-3")) {
            consumer.assign(List.of(partition));

            for (int end : List.of(100, 200)) {
                clients.write(partition, Values.range(values.size(), end));
                soon().until(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                    return values.size() >= end;
                });
            }

            Values.assertRange(values, 0, 200);
            assertThat(bytesFrom(consumer, 3)).isGreaterThan(200 * Values.BYTES);
            assertThat(bytesFrom(consumer, 1)).isLessThan(10 * Values.BYTES);
        }
    }

    private static double bytesFrom(KafkaConsumer<String, String> consumer, int broker) {
        return consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("incoming-byte-total"))
                .filter(metric -> metric.metricName().tags().containsValue("node-" + broker))
                .mapToDouble(metric -> (double) metric.metricValue())
                .sum();
    }

    @Test
    void deletedRecordsAreGoneFromOldAndNewFollowers() {
        TopicPartition partition = topics.create("deleted", List.of(1, 2), SMALL_SEGMENTS);
        clients.write(partition, Values.range(0, 1_500));
        int insideABatch = (int) logs.batches(1, partition).stream()
                .filter(batch -> batch.baseOffset() > 1_100 && batch.lastOffset() > batch.baseOffset())
                .findFirst()
                .orElseThrow()
                .lastOffset();

        get(cluster.admin()
                .deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(insideABatch)))
                .all());

        soon().until(() -> logs.batches(2, partition).get(0).baseOffset() > 0);
        topics.reassign(partition, List.of(1, 2, 3));
        for (int follower : List.of(3, 2)) {
            topics.moveLeader(partition, follower);
            Values.assertRange(clients.read(partition), insideABatch, 1_500);
        }
        logs.assertSame(partition);
    }

    @Test
    void followersCompactTheirLogsAndANewOneCopiesALogWithGaps() {
        TopicPartition partition = topics.create("compacted", List.of(1, 2), SMALL_SEGMENTS, "cleanup.policy=compact");
        List<String> values = Values.range(0, 1_500);
        try (KafkaProducer<String, String> producer = clients.producer()) {
            IntStream.range(0, values.size())
                    .mapToObj(i -> producer.send(
                            new ProducerRecord<>(partition.topic(), i == 300 ? "once" : "often", values.get(i))))
                    .toList()
                    .forEach(Waits::get);
        }
        soon().until(() -> clients.read(partition).get(0).strip(), "300"::equals);
        soon().until(() -> logs.batches(2, partition).get(0).baseOffset() > 0);

        topics.reassign(partition, List.of(1, 2, 3));

        for (int follower : List.of(3, 2)) {
            topics.moveLeader(partition, follower);
            assertThat(clients.read(partition))
                    .map(String::strip)
                    .hasSizeLessThan(1_000)
                    .startsWith("300")
                    .endsWith("1499");
        }
        assertThat(logs.batches(3, partition)).isEqualTo(logs.batches(1, partition));
    }

    @Test
    void theNumberOfFetchersChangesUnderLoad() throws IOException {
        List<TopicPartition> partitions = topics.create("fetchers", 6, "min.insync.replicas=3");
        try (SteadyTraffic traffic = new SteadyTraffic(cluster, partitions);
                NodeJmx jmx = cluster.jmx(1)) {
            for (int fetchers : List.of(2, 4, 2, 1)) {
                traffic.awaitProgress();

                topics.setOnBrokers("num.replica.fetchers=" + fetchers);

                soon().untilAsserted(() -> assertThat(jmx.threads("ReplicaFetcherThread-"))
                        .containsExactlyInAnyOrderElementsOf(expectedThreads(1, fetchers)));
            }
            traffic.assertIntact();
        }
    }

    private Set<String> expectedThreads(int broker, int fetchers) {
        Set<String> names = new HashSet<>();
        topics.statesAt(broker).forEach((partition, state) -> {
            if (state.leader() != broker && state.replicas().contains(broker)) {
                int fetcher = Utils.abs(31 * partition.topic().hashCode() + partition.partition()) % fetchers;
                names.add("ReplicaFetcherThread-" + fetcher + "-" + state.leader());
            }
        });
        return names;
    }
}
