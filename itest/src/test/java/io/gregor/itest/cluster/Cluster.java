package io.gregor.itest.cluster;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.NodeJmx;
import io.gregor.itest.ShellSocket;
import io.gregor.testkit.Commands;
import io.gregor.testkit.NodeProcess;
import io.gregor.testkit.Program;
import io.gregor.testkit.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Utils;

/**
 * Controllers and the brokers 1, 2 and 3, each a process. Broker n is in rack {@code rack-n} and has two log
 * directories, the listener PLAINTEXT for clients and the listener REPLICATION for brokers. Nodes with ids from
 * {@link #CONTROLLER} are controllers only. Owned by the test thread.
 */
public final class Cluster implements AutoCloseable {
    public static final String ID = "AAAAAAAAQAmAAAAAAAAAAA";
    public static final int CONTROLLER = 100;
    public static final List<Integer> BROKERS = List.of(1, 2, 3);

    /** The exit status after a clean stop by SIGTERM. */
    public static final int STOPPED = 143;

    private static final List<String> SETTINGS = List.of(
            "controller.listener.names=CONTROLLER",
            "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,REPLICATION:PLAINTEXT",
            "group.initial.rebalance.delay.ms=0",
            "offsets.topic.num.partitions=3",
            "offsets.topic.replication.factor=3",
            "transaction.state.log.num.partitions=3",
            "transaction.state.log.replication.factor=3",
            "transaction.state.log.min.isr=2",
            "share.coordinator.state.topic.num.partitions=3",
            "share.coordinator.state.topic.replication.factor=3",
            "share.coordinator.state.topic.min.isr=2");

    private final Path directory;
    private final Function<NodeSpec, ClusterNode> program;
    private final List<Integer> voters;
    private final Map<Integer, Integer> controllerPorts = new ConcurrentSkipListMap<>();
    private final Map<Integer, Member> members = new ConcurrentSkipListMap<>();
    private Admin admin;

    private static final class Member {
        final NodeSpec spec;
        final ClusterNode node;
        NodeProcess process;
        boolean isPaused;

        Member(NodeSpec spec, ClusterNode node) {
            this.spec = spec;
            this.node = node;
        }
    }

    /** Starts no node. The program is, for example, {@code spec -> new GregorNode(spec.with(settings))}. */
    public Cluster(Path directory, Function<NodeSpec, ClusterNode> program) {
        this(directory, List.of(CONTROLLER), program);
    }

    /** The same with other voters. A broker that is among them is a combined node. */
    public Cluster(Path directory, List<Integer> voters, Function<NodeSpec, ClusterNode> program) {
        this.voters = voters;
        this.directory = directory.toAbsolutePath();
        this.program = program;
    }

    /** Formats and starts the voters and brokers, and waits until the brokers serve. */
    public void start() {
        add(firstNodes().toArray());
    }

    private IntStream firstNodes() {
        return Stream.concat(voters.stream(), BROKERS.stream())
                .mapToInt(id -> id)
                .distinct();
    }

    /** The port of the listener CONTROLLER, also of a node that is not added yet. */
    public int controllerPort(int id) {
        return controllerPorts.computeIfAbsent(id, absent -> GregorProcess.freePort());
    }

    /** Formats and starts new nodes in parallel, and waits until they serve. */
    public void add(int... ids) {
        List<CompletableFuture<Void>> formats = new ArrayList<>();
        for (int id : ids) {
            NodeSpec spec = newSpec(id);
            ClusterNode node = program.apply(spec);
            members.put(id, new Member(spec, node));
            formats.add(Background.run(node::format));
        }
        formats.forEach(Waits::get);
        restart(ids);
    }

    private NodeSpec newSpec(int id) {
        Path home = directory.resolve("node-" + id);
        assertThat(home.toFile().mkdirs()).as("%s is created", home).isTrue();
        List<String> settings = new ArrayList<>(SETTINGS);
        settings.add("node.id=" + id);
        settings.add("controller.quorum.voters="
                + voters.stream()
                        .map(voter -> voter + "@127.0.0.1:" + controllerPort(voter))
                        .collect(Collectors.joining(",")));
        if (id >= CONTROLLER) {
            int controllerPort = controllerPort(id);
            Path data = home.resolve("data");
            return new NodeSpec(id, home, controllerPort, List.of(data), settings)
                    .with(List.of(
                            "process.roles=controller",
                            "default.replication.factor=3",
                            "listeners=CONTROLLER://127.0.0.1:" + controllerPort,
                            "log.dirs=" + data));
        }
        boolean isVoter = voters.contains(id);
        int port = GregorProcess.freePort();
        List<Path> logDirs = List.of(home.resolve("data-a"), home.resolve("data-b"));
        return new NodeSpec(id, home, port, logDirs, settings)
                .with(List.of(
                        "process.roles=" + (isVoter ? "broker,controller" : "broker"),
                        "listeners=PLAINTEXT://127.0.0.1:" + port + ",REPLICATION://127.0.0.1:"
                                + GregorProcess.freePort()
                                + (isVoter ? ",CONTROLLER://127.0.0.1:" + controllerPort(id) : ""),
                        "inter.broker.listener.name=REPLICATION",
                        "broker.rack=rack-" + id,
                        "log.dirs=" + logDirs.get(0) + "," + logDirs.get(1)));
    }

    /** Starts stopped nodes in parallel, and waits until they respond and all running brokers know them. */
    public void restart(int... ids) {
        for (int id : ids) {
            assertThat(isAlive(id)).as("node %d is still alive", id).isFalse();
            members.get(id).process = members.get(id).node.launch();
        }
        for (int id : ids) {
            members.get(id).process.awaitResponse(spec(id).port(), GregorProcess.READY_LIMIT.multipliedBy(ids.length));
        }
        awaitUnfenced();
    }

    /** Starts a stopped node as another program, on the same data and ports. Later restarts keep that program. */
    public void restartAs(int id, Function<NodeSpec, ClusterNode> other) {
        assertThat(isAlive(id)).as("node %d is still alive", id).isFalse();
        members.put(id, new Member(spec(id), other.apply(spec(id))));
        restart(id);
    }

    /** Sends SIGTERM, waits for the end and returns the exit status. */
    public int stop(int id) {
        NodeProcess node = members.get(id).process;
        node.terminate();
        node.awaitEnd(Waits.LIMIT);
        return node.process().exitValue();
    }

    /** Sends SIGKILL to all of these nodes and waits for their end. */
    public void kill(int... ids) {
        List<Member> killed =
                IntStream.of(ids).filter(this::isAlive).mapToObj(members::get).toList();
        NodeProcess.killAll(killed.stream().map(member -> member.process).toList());
        killed.forEach(member -> member.isPaused = false);
    }

    /** Sends SIGSTOP. A client that happens to ask a paused broker waits; see {@link #awaitFenced}. */
    public void pause(int... ids) {
        IntStream.of(ids).forEach(id -> setPaused(id, true));
    }

    /** Sends SIGCONT. */
    public void resume(int... ids) {
        IntStream.of(ids).forEach(id -> setPaused(id, false));
    }

    private void setPaused(int id, boolean isPaused) {
        Member member = members.get(id);
        assertThat(isAlive(id)).as("node %d is alive", id).isTrue();
        member.process.signal(isPaused ? "STOP" : "CONT");
        member.isPaused = isPaused;
    }

    /** Waits until no running broker lists these brokers. Closes the {@link #admin}, which may still know them. */
    public void awaitFenced(int... ids) {
        List<Integer> fenced = IntStream.of(ids).boxed().toList();
        for (int broker : running()) {
            soon().untilAsserted(() -> assertThat(brokersKnownTo(broker)).doesNotContainAnyElementsOf(fenced));
        }
        closeAdmin();
    }

    /** Waits until the running brokers list each other. */
    public void awaitUnfenced() {
        for (int broker : running()) {
            soon().untilAsserted(() -> assertThat(brokersKnownTo(broker)).containsAll(running()));
        }
    }

    private List<Integer> brokersKnownTo(int broker) {
        MetadataResponse response =
                (MetadataResponse) call(broker, new MetadataRequest.Builder(List.of(), false).build());
        return response.brokers().stream().map(Node::id).toList();
    }

    /** Deletes the log directories of a stopped broker and formats new ones. */
    public void replaceDisks(int id) {
        try {
            for (Path logDir : spec(id).logDirs()) {
                Utils.delete(logDir.toFile());
            }
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        members.get(id).node.format();
    }

    /** Brings back the voters and the brokers 1 to 3, and kills brokers that were added. */
    public void restore() {
        int[] added = ids().stream()
                .filter(id -> id < CONTROLLER && !BROKERS.contains(id) && isAlive(id))
                .mapToInt(id -> id)
                .toArray();
        kill(added);
        ids().stream().filter(id -> members.get(id).isPaused).forEach(this::resume);
        restart(firstNodes().filter(id -> !isAlive(id)).toArray());
        IntStream.of(added).forEach(this::awaitFenced);
    }

    public boolean isAlive(int id) {
        NodeProcess process = members.get(id).process;
        return process != null && process.isAlive();
    }

    /** All nodes that were ever started. */
    public List<Integer> ids() {
        return List.copyOf(members.keySet());
    }

    /** The brokers that are alive and not paused. */
    public List<Integer> running() {
        return ids().stream()
                .filter(id -> id < CONTROLLER && isAlive(id) && !members.get(id).isPaused)
                .toList();
    }

    public NodeSpec spec(int id) {
        return members.get(id).spec;
    }

    /** The node's log over all its starts. */
    public String logText(int id) {
        return members.get(id).node.logText();
    }

    /** Sends a command to the shell of a {@link GregorNode}. */
    public Finished shell(int id, String command) {
        return ShellSocket.call(spec(id).home(), command);
    }

    /** Runs {@code bin/gregor} with these words on a node's home. It may take as long as a restart of every node. */
    public Finished gregor(int id, String words) {
        return gregor(GregorProcess.DISTRIBUTION, id, words);
    }

    /** The same with the command of any release. */
    public Finished gregor(Path distribution, int id, String words) {
        Path log = directory.resolve("command-" + UUID.randomUUID() + ".log");
        Program program = Program.gregor(distribution)
                .withEnvironment(Map.of("GREGOR_HOME", spec(id).home().toString()));
        int status = Commands.run(
                program.command(List.of(words.split(" "))),
                log,
                GregorProcess.READY_LIMIT.multipliedBy(members.size() + 1L));
        return new Finished(status, Commands.text(log));
    }

    /** Attaches to a node; the caller closes the result. */
    public NodeJmx jmx(int id) throws IOException {
        return NodeJmx.attach(members.get(id).process.process().pid());
    }

    /** Sends one request to a node, on a new connection. */
    public AbstractResponse call(int id, AbstractRequest request) {
        try (RawClient client = RawClient.connect(spec(id).port())) {
            return client.call(request, 1);
        } catch (IOException fault) {
            throw new UncheckedIOException(request.apiKey() + " to node " + id, fault);
        }
    }

    /** The addresses of the running brokers. */
    public String bootstrap() {
        return running().stream().map(id -> "127.0.0.1:" + spec(id).port()).collect(Collectors.joining(","));
    }

    /** The cluster's own client. Neither close nor keep it. */
    public Admin admin() {
        if (admin == null) {
            admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
        }
        return admin;
    }

    private void closeAdmin() {
        if (admin != null) {
            admin.close(Duration.ZERO);
            admin = null;
        }
    }

    public ClusterTopics topics() {
        return new ClusterTopics(this);
    }

    public ClusterClients clients() {
        return new ClusterClients(this);
    }

    public ReplicaLogs logs() {
        return new ReplicaLogs(this);
    }

    /** Kills all nodes. Their files stay. */
    @Override
    public void close() {
        closeAdmin();
        ids().forEach(this::kill);
    }
}
