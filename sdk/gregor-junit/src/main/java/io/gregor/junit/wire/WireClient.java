package io.gregor.junit.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gregor.junit.client.Client;
import io.gregor.junit.client.NotYetException;
import io.gregor.tools.shell.NodeSocket;
import io.gregor.tools.status.NodeStatus;
import io.gregor.tools.status.StatusProbe;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.metadata.storage.Formatter;

/** The one class of this package that the test's class loader asks for. Shared: any thread. */
public final class WireClient implements Client {
    private final Brokers brokers;
    private final TopicCalls topics;
    private final RecordCalls records;
    private final GroupCalls groups;
    private final SettingCalls settings;

    /**
     * Connects to nothing yet.
     *
     * @param ports the inter-broker port of each running broker, by its id
     * @param password empty if that listener has no login
     */
    public WireClient(Supplier<Map<Integer, Integer>> ports, String password) {
        this(new Brokers(ports, USER, password));
    }

    private WireClient(Brokers brokers) {
        this.brokers = brokers;
        topics = new TopicCalls(brokers);
        records = new RecordCalls(brokers, topics);
        groups = new GroupCalls(brokers, topics);
        settings = new SettingCalls(brokers);
    }

    @Override
    public void format(Path directory, String clusterId, int nodeId, boolean isController) {
        try {
            new Formatter()
                    .setPrintStream(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8))
                    .setClusterId(clusterId)
                    .setNodeId(nodeId)
                    .setWriteBootstrapSnapshot(isController)
                    .setControllerListenerName("CONTROLLER")
                    .setDirectories(List.of(directory.toString()))
                    .setMetadataLogDirectory(directory.toString())
                    .run();
        } catch (Exception fault) {
            throw new IllegalStateException("directory=" + directory + " cannot be formatted: " + fault, fault);
        }
    }

    @Override
    public String shell(Path home, List<String> command) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        try {
            int status = NodeSocket.of(home)
                    .in(Path.of("").toAbsolutePath().toString())
                    .confirming()
                    .send(command, new PrintStream(output, true, UTF_8), new PrintStream(errors, true, UTF_8));
            if (status != 0) {
                throw new IllegalArgumentException((output.toString(UTF_8) + errors.toString(UTF_8)).strip());
            }
            return output.toString(UTF_8);
        } catch (IOException fault) {
            throw new NotYetException("the shell of home=" + home + " does not answer: " + fault);
        }
    }

    @Override
    public List<Map<String, String>> rows(Path home, String command) {
        return json(home, command)
                .map(row -> row.propertyStream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, cell -> cell.getValue().asText(""))))
                .toList();
    }

    @Override
    public double metric(Path home, String name, List<String> labels) {
        return json(home, "plugin:metrics")
                .filter(row -> row.path("metric").asText().equals(name))
                .filter(row -> Stream.concat(
                                row.path("labels").valueStream().map(JsonNode::asText),
                                Stream.of("plugin=" + row.path("plugin").asText()))
                        .toList()
                        .containsAll(labels))
                .mapToDouble(row -> row.path("value").asDouble())
                .sum();
    }

    @Override
    public Client as(String user, String password) {
        return new WireClient(brokers.as(user, password));
    }

    private Stream<JsonNode> json(Path home, String command) {
        try {
            return new ObjectMapper()
                    .readTree(shell(home, List.of(command, "-o", "json")))
                    .valueStream();
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }

    @Override
    public void checkStarted(int nodeId, Path home) {
        NodeStatus status = StatusProbe.ask(home);
        NotYetException.unless(
                status.phase().hasStarted(), "node=" + nodeId + " is " + String.join("; ", status.lines()));
    }

    @Override
    public void checkBrokers() {
        topics.checkBrokers();
    }

    @Override
    public Map<String, String> topics() {
        return topics.all();
    }

    @Override
    public List<Partition> partitions(String topic) {
        return topics.describe(topic, false).partitions().stream()
                .map(one -> new Partition(one.partitionIndex(), one.leaderId(), one.replicaNodes(), one.isrNodes()))
                .toList();
    }

    @Override
    public void create(NewTopic topic) {
        topics.create(topic);
    }

    @Override
    public void deleteTopics(Set<String> ids) {
        topics.delete(ids);
    }

    @Override
    public long newProducerId() {
        return records.newProducerId();
    }

    @Override
    public void write(long producerId, String topic, Content content) {
        records.write(producerId, topic, content);
    }

    @Override
    public List<Stored> read(String topic, int partition, long offset) {
        return records.read(topic, partition, offset);
    }

    @Override
    public int coordinator(String group) {
        return groups.coordinator(group);
    }

    @Override
    public Membership membership(String group) {
        return groups.membership(group);
    }

    @Override
    public Map<Integer, Long> committed(String group, String topic) {
        return groups.committed(group, topic);
    }

    @Override
    public void deleteGroups() {
        groups.deleteAll();
    }

    @Override
    public void secure(Map<String, String> passwords, List<Acl> acls) {
        settings.addUsers(passwords);
        acls.forEach(settings::allow);
    }

    @Override
    public Set<String> lastingState() {
        return settings.lastingState();
    }

    @Override
    public void connected(Runnable steps) {
        brokers.connected(steps);
    }

    @Override
    public void prepareGroups() {
        groups.prepare();
    }
}
