package io.gregor.itest.faults.hosts;

import io.gregor.itest.Background;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.faults.Node;
import io.gregor.itest.faults.Part;
import io.gregor.itest.faults.Testbed;
import io.gregor.itest.faults.Timeline;
import io.gregor.testkit.Program;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;

/** Shared: any thread. The cluster under test, with each node in a network namespace. */
public final class Hosts implements Testbed {
    private final Plan plan;
    private final List<Part> parts;
    private final Timeline timeline;
    private final List<HostedNode> nodes = new CopyOnWriteArrayList<>();
    private final AtomicInteger lastId = new AtomicInteger();
    private final Map<Node, LiveHeap> heaps = new HashMap<>();
    private final EarlyFencings fencings = new EarlyFencings();
    private final Admin admin;
    private volatile Optional<Instant> calmSince = Optional.of(Instant.now());

    /** Immutable. */
    public record Plan(Program program, int voters, long seed, Path directory) {}

    public Hosts(Plan plan, List<Part> parts, Timeline timeline) {
        this.plan = plan;
        this.parts = parts;
        this.timeline = timeline;
        Stream.generate(this::newNode).limit(plan.voters()).forEach(nodes::add);
        admin = Admin.create(Map.of(
                "bootstrap.servers", bootstrap(),
                "client.id", "harness",
                "request.timeout.ms", "5000",
                "default.api.timeout.ms", "10000",
                "socket.connection.setup.timeout.ms", "2000",
                "socket.connection.setup.timeout.max.ms", "2000"));
    }

    private HostedNode newNode() {
        return new HostedNode(lastId.incrementAndGet(), this, plan.program(), parts);
    }

    /** Formats and starts the voters, and waits until they serve. */
    public void start() {
        parts.forEach(part -> part.open(this));
        nodes.stream().map(node -> Background.run(node::install)).toList().forEach(CompletableFuture::join);
        nodes.forEach(Node::start);
        new Health(this).awaitResponses();
        calmSince = Optional.of(Instant.now());
        parts.forEach(Part::ready);
    }

    /** Runs a fault from its beginning until it is healed. */
    public void disturb(Runnable fault) {
        calmSince = Optional.empty();
        try {
            fault.run();
        } finally {
            calmSince = Optional.of(Instant.now());
        }
    }

    /** Judges the full collections and early fencings since the last call. Only the main thread calls this. */
    public void checkLogs() {
        nodes.forEach(node -> heap(node).check());
        fencings.check(nodes, timeline);
    }

    /** Has each voter that runs make a full collection, and judges and notes what is left. Main thread only. */
    public void measureHeaps() {
        checkLogs();
        List<Node> waiting = new ArrayList<>(voters());
        // The JVM skips the collection while a thread is in certain native calls, so the signal is repeated.
        Waits.soon()
                .alias("a full collection")
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    waiting.removeIf(node -> !node.isAlive() || noteHeap(node));
                    waiting.forEach(node -> ((HostedNode) node).signal("QUIT"));
                    return waiting.isEmpty();
                });
    }

    private boolean noteHeap(Node node) {
        OptionalInt liveMb = heap(node).check();
        liveMb.ifPresent(atRest -> timeline.note(
                "live-heap",
                "%s, %d MB at rest, at most %d MB"
                        .formatted(node, atRest, heap(node).mostMb())));
        return liveMb.isPresent();
    }

    private LiveHeap heap(Node node) {
        return heaps.computeIfAbsent(
                node, added -> new LiveHeap(node.toString(), node.home().resolve("console.log"), timeline));
    }

    /** Has each node write its threads' stacks and the classes in its heap to its {@code console.log}. */
    public void dumpThreads() {
        nodes.forEach(node -> node.signal("QUIT"));
    }

    /** Kills all nodes for good. */
    public void end() {
        admin.close(Duration.ZERO);
        nodes.forEach(HostedNode::retire);
        nodes.forEach(Node::kill);
    }

    @Override
    public Node addBroker() {
        HostedNode broker = newNode();
        broker.install();
        broker.start();
        nodes.add(broker);
        return broker;
    }

    @Override
    public void remove(Node broker) {
        nodes.remove(broker);
        ((HostedNode) broker).retire();
        broker.stop();
    }

    @Override
    public Map<String, String> clientSettings(boolean isLibrdkafka) {
        Map<String, String> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrap()));
        parts.forEach(part -> part.clientSettings(isLibrdkafka, settings));
        return settings;
    }

    @Override
    public Duration calmFor() {
        return calmSince.map(since -> Duration.between(since, Instant.now())).orElse(Duration.ZERO);
    }

    @Override
    public String bootstrap() {
        return voters().stream()
                .map(node -> node.address() + ":" + Node.CLIENT_PORT)
                .collect(Collectors.joining(","));
    }

    @Override
    public List<Node> voters() {
        return nodes().subList(0, plan.voters());
    }

    @Override
    public List<Node> nodes() {
        return List.copyOf(nodes);
    }

    @Override
    public boolean isKafka() {
        return plan.program().isKafka();
    }

    @Override
    public long seed() {
        return plan.seed();
    }

    @Override
    public Path directory() {
        return plan.directory();
    }

    @Override
    public Admin admin() {
        return admin;
    }

    @Override
    public Timeline timeline() {
        return timeline;
    }
}
