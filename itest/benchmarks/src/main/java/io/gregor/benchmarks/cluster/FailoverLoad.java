package io.gregor.benchmarks.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * Kills a partition's leader and writes to its successor until a write is acknowledged. The leader is the active controller in every second round. Most of Kafka's time is the session timeout, so the clusters wait at the same time. Immutable.
 */
record FailoverLoad(Options options, Report report) {
    private static final String LOAD = "kill -9 of a leader";
    private static final long POLL_MS = 5;
    private static final Duration HALF_HEARTBEAT_INTERVAL = Duration.ofSeconds(1);
    private static final DateTimeFormatter LOG_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss,SSS", Locale.ROOT);

    void run(List<Cluster> clusters) throws Exception {
        int kills = options.number("--kills");
        for (int kill = 1; kill <= kills; kill++) {
            Steps.progress(LOAD + ", round " + kill + "/" + kills);
            for (boolean isController : List.of(false, true)) {
                Steps.atOnce(clusters, cluster -> measure(cluster, isController));
                Steps.atOnce(clusters, FailoverLoad::restart);
            }
        }
    }

    private void measure(Cluster cluster, boolean isController) throws Exception {
        Node controller = cluster.activeController();
        List<Node> others = cluster.nodes().stream()
                .filter(node -> !node.equals(controller))
                .toList();
        Node leader = isController ? controller : others.get(0);
        Node successor = others.get(1);
        List<Integer> replicas = List.of(leader.id(), successor.id(), (isController ? others.get(0) : controller).id());
        Uuid topicId = cluster.onlyTopic("failover-" + System.currentTimeMillis(), List.of(replicas))
                .get(0)
                .topicId();
        awaitBulkDeletion(leader);
        try (Connections producer =
                Connections.producing(List.of(new Cluster.Partition(topicId, 0, successor)), 1, Request.SMALL_BATCH)) {
            awaitHeartbeat(leader);
            Steps.letPass(HALF_HEARTBEAT_INTERVAL);
            Instant killed = Instant.now();
            leader.kill();
            Steps.await("a write to the new leader: node=" + successor.home(), POLL_MS, producer::tryOnce);
            Instant written = Instant.now();
            long totalMs = Duration.between(killed, written).toMillis();
            long fencedMs = Duration.between(
                            fencing(isController ? cluster.activeController() : controller, leader, killed), written)
                    .toMillis();
            String load = LOAD + (isController ? " that is the active controller" : "");
            report.add(load, "until the first acknowledged write, ms", cluster.target(), (double) totalMs);
            report.add(load, "of that, after the controller has fenced it, ms", cluster.target(), (double) fencedMs);
            Steps.progress(cluster.target() + ", " + load + ": " + totalMs + " ms");
        }
    }

    /** A node that was kept from an earlier run could not recover these logs: see {@link WrittenPages}. */
    private static void awaitBulkDeletion(Node node) {
        Steps.await("the deletion of the bulk topic: node=" + node.home(), 500, () -> node.partitionDirectories(
                        ProduceLoad.Size.BULK.topic)
                .isEmpty());
    }

    /** In both brokers, the thread of {@code BrokerLifecycleManager} runs only for a heartbeat and its response. */
    private static void awaitHeartbeat(Node node) throws IOException {
        long pid = node.pid();
        CpuTime.Task thread = CpuTime.of(List.of(pid)).threadsNs().keySet().stream()
                .filter(task -> task.name().startsWith("broker-" + node.id() + "-lifecy"))
                .findAny()
                .orElseThrow(() -> new IllegalStateException("no lifecycle manager thread: pid=" + pid));
        Path directory = Path.of("/proc/" + pid + "/task/" + thread.id());
        long beforeNs = CpuTime.runNs(directory);
        Steps.await("a heartbeat of node=" + node.home(), POLL_MS, () -> CpuTime.runNs(directory) > beforeNs);
    }

    private static Instant fencing(Node controller, Node broker, Instant killed) throws IOException {
        StringBuilder log = new StringBuilder();
        try (Stream<Path> files = Files.list(controller.home().resolve("logs"))) {
            for (Path file : files.filter(path -> path.getFileName().toString().startsWith("server.log"))
                    .toList()) {
                log.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return lastFencing(log, broker.id())
                .map(time -> time.atZone(ZoneId.systemDefault()).toInstant())
                .filter(killed::isBefore)
                .orElseThrow(() -> new IllegalStateException("controller=" + controller.home()
                        + " did not fence the killed broker; repeat on a quiet machine"));
    }

    static Optional<LocalDateTime> lastFencing(CharSequence log, int brokerId) {
        return Pattern.compile(
                        "(?m)^\\[(.{23})].* (Fencing broker " + brokerId + " |broker=" + brokerId + " is fenced early)")
                .matcher(log)
                .results()
                .map(line -> LocalDateTime.parse(line.group(1), LOG_TIME))
                .max(Comparator.naturalOrder());
    }

    private static void restart(Cluster cluster) throws IOException {
        for (Node node : cluster.nodes()) {
            if (!node.process().isAlive()) {
                node.start();
            }
        }
        cluster.awaitBrokers();
    }
}
