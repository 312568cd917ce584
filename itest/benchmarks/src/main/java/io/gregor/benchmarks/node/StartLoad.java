package io.gregor.benchmarks.node;

import io.gregor.benchmarks.cluster.Cluster;
import io.gregor.benchmarks.cluster.CpuTime;
import io.gregor.benchmarks.cluster.Node;
import io.gregor.benchmarks.cluster.Request;
import io.gregor.benchmarks.cluster.Shape;
import io.gregor.benchmarks.cluster.Steps;
import io.gregor.testkit.ProcessStat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Starts a node that has one partition and was shut down cleanly, and a new one. Owned by the main thread. */
final class StartLoad implements Load {
    private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");

    private final Map<Cluster, Cluster.Partition> partitions = new HashMap<>();

    interface Readiness {
        void await(Caller caller) throws Exception;
    }

    @Override
    public Shape shape() {
        return Shape.FRESH_NODE;
    }

    /** At its first clean stop, Gregor writes the class archive of its distribution. */
    @Override
    public void prepare(Cluster cluster) throws Exception {
        partitions.put(cluster, startAnew(cluster));
        cluster.node(1).shutDown();
    }

    /** Formats and starts the node, and returns a first partition that has taken a record. */
    static Cluster.Partition startAnew(Cluster cluster) throws Exception {
        cluster.stop();
        cluster.startOrAttach();
        return cluster.topic("first", 1).get(0);
    }

    @Override
    public int maxWarmUps() {
        return 0;
    }

    @Override
    public List<Case> cases() {
        return List.of(
                new Case("start until the first Produce", "start", this::measure),
                new Case("the very first start", "start", this::measureFirst));
    }

    private Sample measure(Cluster cluster) throws Exception {
        Request produce = Request.produce(partitions.get(cluster), Request.ACKS_ALL, Request.SMALL_BATCH);
        try {
            return start(
                    cluster.node(1),
                    caller -> caller.await(produce),
                    Goal.atMost(0.6),
                    Goal.atMost(0.6),
                    Goal.atMost(0.4));
        } finally {
            cluster.node(1).shutDown();
        }
    }

    /** As after an installation from the archive: formatted, but without topics and without a class archive. */
    private Sample measureFirst(Cluster cluster) throws Exception {
        Node node = cluster.node(1);
        node.format();
        Path lib = cluster.target().installation(cluster.options()).resolve("lib");
        if (Files.isDirectory(lib)) {
            try (var archives = Files.newDirectoryStream(lib, "classes-*.jsa")) {
                for (Path archive : archives) {
                    Files.delete(archive);
                }
            }
        }
        try {
            Sample sample = start(node, StartLoad::writeToNewTopic, Goal.atMost(1.0), Goal.atMost(1.0), Goal.NONE);
            partitions.put(cluster, cluster.topic("first-0", 1).get(0));
            return sample;
        } finally {
            node.shutDown();
        }
    }

    private static void writeToNewTopic(Caller caller) throws Exception {
        ManyTopics topic = new ManyTopics("first", 1);
        caller.await(Request.metadata(caller.node(), List.of()));
        topic.create(caller);
        topic.awaitLogs(caller);
        topic.writeToEach(caller);
    }

    /** Measures from the exec of the start command until the node is ready. */
    static Sample start(Node node, Readiness readiness, Goal timeGoal, Goal cpuGoal, Goal memoryGoal) throws Exception {
        try (Caller caller = new Caller(node)) {
            long startNs = System.nanoTime();
            node.start();
            readiness.await(caller);
            double seconds = Steps.secondsSince(startNs);
            double cpuSeconds = ProcessStat.of(node.pid()).cpuSeconds();
            double residentMb = residentMb(node);
            return new Sample(CpuTime.of(List.of(node.pid())).since(CpuTime.NONE), seconds, 1, List.of())
                    .with("seconds", seconds, timeGoal)
                    .with("CPU, s", cpuSeconds, cpuGoal)
                    .with("resident memory, MB", residentMb, memoryGoal);
        }
    }

    private static double residentMb(Node node) throws IOException {
        String status = Files.readString(Path.of("/proc/" + node.pid(), "status"));
        return Long.parseLong(RESIDENT.matcher(status)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1))
                * 1_024
                / 1e6;
    }
}
