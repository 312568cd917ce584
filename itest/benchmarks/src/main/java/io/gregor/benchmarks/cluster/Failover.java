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
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;

/**
 * The death of a partition's leader, as a producer sees it. Immutable.
 *
 * @param totalMs from the kill until the successor has acknowledged a write
 * @param afterFencingMs the part of that time after the controller has fenced the broker
 */
public record Failover(long totalMs, long afterFencingMs) {
    private static final long POLL_MS = 5;
    private static final Duration HALF_HEARTBEAT_INTERVAL = Duration.ofSeconds(1);
    private static final DateTimeFormatter LOG_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss,SSS", Locale.ROOT);

    /** Kills a leader, which may be the active controller, and writes to its successor until a write is acknowledged. */
    public static Failover measure(Cluster cluster, boolean isController) throws Exception {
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
        addSingleReplicas(cluster);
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
            return new Failover(totalMs, fencedMs);
        }
    }

    /** Nearly every real cluster has partitions with one replica. */
    private static void addSingleReplicas(Cluster cluster) throws Exception {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        cluster.nodes().forEach(node -> replicas.put(replicas.size(), List.of(node.id())));
        try (Admin admin = cluster.admin()) {
            admin.createTopics(List.of(new NewTopic("single-" + System.currentTimeMillis(), replicas)))
                    .all()
                    .get();
        }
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

    /** Starts the killed node again. */
    public static void restart(Cluster cluster) throws IOException {
        for (Node node : cluster.nodes()) {
            if (!node.process().isAlive()) {
                node.start();
            }
        }
        cluster.awaitBrokers();
    }
}
