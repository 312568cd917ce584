package io.gregor.itest.longrun;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import io.gregor.testkit.replica.ReplicaComparison;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Owned by the test thread. Kills one of a controller and three brokers in each round, under a {@link CheckedLoad}. Runs
 * only with a number of rounds, such as {@code -Dgregor.it.kill.rounds=200}.
 */
@LongRun(property = KillLoopIT.ROUNDS, inGroup = "200")
class KillLoopIT {
    static final String ROUNDS = "gregor.it.kill.rounds";

    private static final List<Integer> NODES = List.of(Cluster.CONTROLLER, 1, 2, 3);
    private static final List<String> SETTINGS = List.of(
            GregorProcess.SHORT_SESSION,
            GregorProcess.SHORT_HEARTBEAT,
            "min.insync.replicas=2",
            "log.cleaner.dedupe.buffer.size=2097152");

    /** Gregor and Kafka log this only if records are removed. */
    private static final Pattern TRUNCATION =
            Pattern.compile("UnifiedLog partition=(?!__cluster_metadata).* Truncating to offset");

    private final RunOptions options = RunOptions.read(ROUNDS, NODES);
    private final Random random = new Random(options.seed());
    private final Map<String, Integer> kills = new TreeMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void acknowledgedRecordsSurviveOnAllReplicas() {
        System.out.println("kill loop: " + options + " directory=" + directory);
        try (Cluster cluster = new Cluster(directory, spec -> options.node(spec.with(SETTINGS)))) {
            cluster.start();
            cluster.topics()
                    .create(
                            CheckedLoad.TOPIC,
                            CheckedLoad.PARTITIONS.size(),
                            "min.insync.replicas=2",
                            "segment.bytes=1048576");
            try (CheckedLoad load = new CheckedLoad(cluster.bootstrap(), directory)) {
                run(cluster, load);
            }
        } catch (RuntimeException | AssertionError failure) {
            System.out.println("FAILED: " + options + " directory=" + directory + " " + failure);
            throw failure;
        }
    }

    private void run(Cluster cluster, CheckedLoad load) {
        ReplicaComparison replicas = replicas(cluster);
        load.start(random);
        awaitRecovery(cluster, load, replicas);
        for (int round = 1; round <= options.repetitions(); round++) {
            long startNs = System.nanoTime();
            String kill = killAndRestart(cluster, load, round % 3 == 1);
            long batches = awaitRecovery(cluster, load, replicas);
            System.out.printf(
                    Locale.ROOT,
                    "round %d/%d: %s sameBatches=%d commits=%s seconds=%.1f%n",
                    round,
                    options.repetitions(),
                    kill,
                    batches,
                    load.commits(),
                    (System.nanoTime() - startNs) / 1e9);
        }
        load.stopProducers();
        Map<TopicPartition, Long> highWatermarks = highWatermarks(cluster);
        load.assertComplete(highWatermarks);
        long batches = replicas(cluster).assertSameUpTo(highWatermarks);
        long truncations = Cluster.BROKERS.stream()
                .flatMap(id -> TRUNCATION.matcher(cluster.logText(id)).results())
                .count();
        System.out.printf(
                "PASSED: %s kills=%s %s sameBatches=%d truncations=%d%n",
                options, kills, load.summary(), batches, truncations);
    }

    /** Returns the kill's part of the progress line. */
    private String killAndRestart(Cluster cluster, CheckedLoad load, boolean mustLead) {
        List<Integer> leaders = CheckedLoad.PARTITIONS.stream()
                .map(partition -> cluster.topics().awaitFullIsr(partition).leader())
                .toList();
        List<Integer> candidates = mustLead ? leaders : NODES;
        int node = candidates.get(random.nextInt(candidates.size()));
        String role = node == Cluster.CONTROLLER ? "controller" : leaders.contains(node) ? "leader" : "follower";
        kills.merge(role, 1, Integer::sum);
        int inFlight = load.duringBurst(Duration.ofMillis(100 + random.nextInt(300)), () -> cluster.kill(node));
        cluster.restart(node);
        return "killed=" + node + " role=" + role + " inFlight=" + inFlight;
    }

    /** Waits for full ISRs and the progress of each client. Returns how many new batches it compared. */
    private static long awaitRecovery(Cluster cluster, CheckedLoad load, ReplicaComparison replicas) {
        load.awaitCommitsAfter(load.commits());
        cluster.topics().awaitFullIsr();
        Map<TopicPartition, Long> highWatermarks = highWatermarks(cluster);
        load.awaitConsumers(highWatermarks);
        return replicas.assertSameUpTo(highWatermarks);
    }

    /** Includes the coordinators' topics. They fill no segment in a run, so compaction does not change them. */
    private static Map<TopicPartition, Long> highWatermarks(Cluster cluster) {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        cluster.topics().statesAt(1).keySet().forEach(partition -> latest.put(partition, OffsetSpec.latest()));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Waits.get(cluster.admin().listOffsets(latest).all())
                .forEach((partition, found) -> offsets.put(partition, found.offset()));
        return offsets;
    }

    private static ReplicaComparison replicas(Cluster cluster) {
        return new ReplicaComparison(Cluster.BROKERS.stream()
                .map(id -> new FetchedReplica(id, cluster.spec(id).port()))
                .toList());
    }
}
