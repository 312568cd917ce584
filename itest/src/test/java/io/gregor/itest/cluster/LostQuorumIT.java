package io.gregor.itest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cluster comes back with {@code gregor recover}, as docs/operate/lost-quorum.md says. */
@Thorough
class LostQuorumIT {
    private static final String METADATA = "__cluster_metadata-0";
    private static final int CONTROLLER = Cluster.CONTROLLER;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private Cluster cluster;

    @AfterEach
    void stop() {
        Optional.ofNullable(cluster).ifPresent(Cluster::close);
    }

    @Test
    void anOutdatedCopyCostsNoRecord() throws IOException {
        cluster = new Cluster(directory, GregorNode::new);
        cluster.start();
        TopicPartition orders = cluster.topics().create("orders", Cluster.BROKERS);
        cluster.clients().write(orders, numbers(0, 100));
        assertThat(recover(cluster.spec(CONTROLLER), "--yes").output()).contains("stop it first");

        // The copy has broker 1 as the leader, and all brokers in the ISR.
        cluster.kill(1);
        Path copy = Files.move(metadata(1), directory.resolve("copy"));
        cluster.awaitFenced(1);
        cluster.clients().write(orders, numbers(100, 200));
        cluster.clients().write(cluster.topics().create("late", List.of(2)), numbers(0, 1));
        cluster.kill(CONTROLLER);
        cluster.replaceDisks(CONTROLLER);

        assertThat(recover(cluster.spec(CONTROLLER), "--from " + copy).output()).contains("last change", "dry run");
        assertThat(recover(cluster.spec(CONTROLLER), "--from " + copy + " --yes")
                        .output())
                .contains("is the only voter");
        cluster.restart(CONTROLLER);
        Waits.soon().untilAsserted(() -> assertThat(status(2)).contains("recovered from an older copy"));

        cluster.kill(2, 3);
        Files.move(metadata(2), directory.resolve("newer-2"));
        Files.move(metadata(3), directory.resolve("newer-3"));
        cluster.restart(1);
        assertThat(status(1)).contains("partitions wait for brokers=[2, 3]");
        assertThat(cluster.topics().state(orders).leader()).isEqualTo(-1);

        cluster.restart(2, 3);
        cluster.topics().awaitFullIsr(orders);
        cluster.clients().write(orders, numbers(200, 300));
        assertThat(cluster.clients().read(orders)).isEqualTo(numbers(0, 300));
        cluster.logs().assertSame(orders);
        Waits.soon().untilAsserted(() -> assertThat(status(2)).contains("logs of topics=late are set aside"));
    }

    @Test
    void aColdBackupComesUpAtOtherAddresses() throws IOException {
        cluster = new Cluster(directory, Cluster.BROKERS, GregorNode::new);
        cluster.start();
        TopicPartition orders = cluster.topics().create("orders", Cluster.BROKERS);
        cluster.clients().write(orders, numbers(0, 100));
        Map<TopicPartition, OffsetAndMetadata> committed = Map.of(orders, new OffsetAndMetadata(50));
        Waits.get(
                cluster.admin().alterConsumerGroupOffsets("billing", committed).all());
        assertThat(cluster.shell(1, "user:add alice").status()).isZero();
        List.of(3, 2, 1).forEach(cluster::kill);

        assertThat(recover(moved(cluster.spec(1)), "--yes").output()).contains("only voter, at 127.0.0.11:");
        Cluster.BROKERS.forEach(id -> cluster.restartAs(id, spec -> new GregorNode(moved(spec))));

        cluster.topics().awaitFullIsr(orders);
        assertThat(cluster.clients().read(orders)).isEqualTo(numbers(0, 100));
        assertThat(Waits.get(cluster.admin().listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata()))
                .isEqualTo(committed);
        assertThat(cluster.shell(2, "user:list").output()).contains("alice");
        Waits.soon()
                .untilAsserted(() -> assertThat(Waits.get(
                                        cluster.admin().describeMetadataQuorum().quorumInfo())
                                .voters())
                        .map(QuorumInfo.ReplicaState::replicaId)
                        .containsExactlyInAnyOrderElementsOf(Cluster.BROKERS));
    }

    /** Gives a node's controller another host, and the lines that the command prints. */
    private NodeSpec moved(NodeSpec spec) {
        String servers = Cluster.BROKERS.stream()
                .map(id -> "127.0.0.1" + id + ":" + cluster.controllerPort(id))
                .collect(Collectors.joining(","));
        return spec.with(List.of(
                "listeners="
                        + spec.setting("listeners")
                                .orElseThrow()
                                .replace("CONTROLLER://127.0.0.1", "CONTROLLER://127.0.0.1" + spec.id()),
                "controller.quorum.voters=",
                "controller.quorum.bootstrap.servers=" + servers,
                "controller.quorum.auto.join.enable=true"));
    }

    private Finished recover(NodeSpec spec, String options) throws IOException {
        Path file = Files.write(
                directory.resolve("recover.properties"),
                spec.settings().stream()
                        .map(line -> line.split("=", 2)[0])
                        .distinct()
                        .map(key -> key + "=" + spec.setting(key).orElseThrow())
                        .toList());
        return cluster.gregor(spec.id(), "recover " + file + " " + options);
    }

    private Path metadata(int id) {
        return cluster.spec(id).logDirs().getFirst().resolve(METADATA);
    }

    private String status(int id) {
        return cluster.shell(id, "node:status").output();
    }

    private static List<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(String::valueOf).toList();
    }
}
