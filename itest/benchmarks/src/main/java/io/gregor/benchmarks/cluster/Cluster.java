package io.gregor.benchmarks.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.utils.Utils;

/** The nodes of a target. It keeps no connection between calls. Immutable. */
public record Cluster(Target target, Shape shape, Options options) {
    private static final int WRITES_AT_ONCE = 50;
    private static final long POLL_MS = 200;

    /** A partition and the node that its requests go to. */
    public record Partition(Uuid topicId, int index, Node leader) {}

    /** A cluster for each of the chosen targets. */
    public static List<Cluster> of(Shape shape, Options options) {
        return options.targets().stream()
                .map(target -> new Cluster(target, shape, options))
                .toList();
    }

    public Node node(int id) {
        return new Node(target, shape, id, options);
    }

    List<Node> nodes() {
        return shape.ids.stream().map(this::node).toList();
    }

    public List<Long> pids() {
        return nodes().stream().map(Node::pid).toList();
    }

    public List<Long> runningPids() {
        return nodes().stream()
                .flatMap(node -> node.process().running().stream())
                .map(ProcessHandle::pid)
                .toList();
    }

    public void checkBeforeStart() throws IOException {
        target.checkInstalled(options);
        for (Node node : nodes()) {
            node.checkPorts();
        }
    }

    public void startOrAttach() throws Exception {
        if (nodes().stream().allMatch(node -> node.process().isAlive())) {
            Steps.progress(target + ": attaching to the running nodes");
        } else {
            Steps.progress(target + ": starting nodes=" + shape.ids.size() + " in " + options.path("--dir"));
            stop();
            if (shape.hasTls() || shape.hasLogins()) {
                new Certificate(options).createIfMissing();
            }
            Steps.atOnce(nodes(), Node::format);
            Steps.atOnce(nodes(), Node::start);
        }
        awaitBrokers();
        Steps.progress(target + ": ready, pids=" + pids());
    }

    /** Kills the nodes and deletes their data. Their {@code logs} directories stay. */
    public void stop() {
        nodes().forEach(Node::kill);
        try {
            for (Node node : nodes()) {
                Utils.delete(node.logDirectory().toFile());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void awaitBrokers() {
        try (Admin admin = admin(Duration.ofSeconds(5))) {
            await(
                    "unfenced brokers",
                    () -> admin.describeCluster().nodes().get().size() == shape.ids.size());
        }
    }

    Node activeController() throws Exception {
        try (Admin admin = admin()) {
            return node(admin.describeMetadataQuorum().quorumInfo().get().leaderId());
        }
    }

    /** An assignment in which the nodes lead in turn. */
    public static List<List<Integer>> evenly(int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(index -> {
                    List<Integer> replicas = new ArrayList<>(Shape.THREE_NODES.ids);
                    Collections.rotate(replicas, -index);
                    return replicas;
                })
                .toList();
    }

    /** Makes this the only topic, and waits until each of its partitions has replicated a record. */
    public List<Partition> onlyTopic(String name, List<List<Integer>> assignment) throws Exception {
        try (Admin admin = admin()) {
            Set<String> others = new HashSet<>(admin.listTopics().names().get());
            others.remove(name);
            admin.deleteTopics(others).all().get();
        }
        return topic(name, assignment);
    }

    /** Creates the topic if it is missing, and waits until each of its partitions has taken a record. */
    public List<Partition> topic(String name, int partitions) throws Exception {
        return topic(name, shape.ids.size() == 1 ? Collections.nCopies(partitions, shape.ids) : evenly(partitions));
    }

    private List<Partition> topic(String name, List<List<Integer>> assignment) throws Exception {
        try (Admin admin = admin()) {
            boolean exists = admin.listTopics().names().get().contains(name);
            Map<Integer, List<Integer>> replicas = IntStream.range(0, assignment.size())
                    .boxed()
                    .collect(Collectors.toMap(index -> index, assignment::get));
            Uuid id = exists
                    ? describe(admin, name).topicId()
                    : admin.createTopics(List.of(new NewTopic(name, replicas)))
                            .topicId(name)
                            .get();
            List<Partition> partitions = IntStream.range(0, assignment.size())
                    .mapToObj(index ->
                            new Partition(id, index, node(assignment.get(index).get(0))))
                    .toList();
            for (int from = 0; from < partitions.size(); from += WRITES_AT_ONCE) {
                List<Partition> some = partitions.subList(from, Math.min(partitions.size(), from + WRITES_AT_ONCE));
                try (Connections producers = Connections.producing(some, some.size(), Request.SMALL_BATCH)) {
                    await("the first writes to topic=" + name, producers::tryOnce);
                }
            }
            awaitInSync(admin, name);
            return partitions;
        }
    }

    public void awaitInSync(String topic) {
        try (Admin admin = admin()) {
            awaitInSync(admin, topic);
        }
    }

    private void awaitInSync(Admin admin, String topic) {
        await("full ISRs of topic=" + topic, () -> isInSync(admin, topic));
    }

    /** A cluster that has lost a follower does less work, and its figures mean nothing. */
    public void checkInSync(String topic) throws Exception {
        try (Admin admin = admin()) {
            if (!isInSync(admin, topic)) {
                throw new IllegalStateException("a replica has left the ISR: target=" + target + " topic=" + topic);
            }
        }
    }

    private boolean isInSync(Admin admin, String topic) throws Exception {
        return describe(admin, topic).partitions().stream()
                .allMatch(partition -> partition.isr().size() == shape.ids.size());
    }

    private static TopicDescription describe(Admin admin, String topic) throws Exception {
        return admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next();
    }

    private void await(String what, Callable<Boolean> condition) {
        Steps.await(what + ": target=" + target, POLL_MS, () -> {
            nodes().forEach(Node::pid);
            try {
                return condition.call();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RetriableException) {
                    return false;
                }
                throw e;
            }
        });
    }

    public Admin admin() {
        return admin(Duration.ofMinutes(2));
    }

    private Admin admin(Duration timeout) {
        List<String> servers =
                nodes().stream().map(node -> Node.HOST + ":" + node.port()).toList();
        int timeoutMs = (int) timeout.toMillis();
        Map<String, Object> settings =
                shape.hasLogins() ? new Logins(options).clientSettings(Logins.ADMIN) : new HashMap<>();
        settings.putAll(Map.of(
                "bootstrap.servers",
                servers,
                "reconnect.backoff.max.ms",
                POLL_MS,
                "request.timeout.ms",
                timeoutMs,
                "default.api.timeout.ms",
                timeoutMs));
        return Admin.create(settings);
    }
}
