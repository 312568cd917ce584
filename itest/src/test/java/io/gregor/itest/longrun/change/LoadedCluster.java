package io.gregor.itest.longrun.change;

import static io.gregor.itest.cluster.Cluster.BROKERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.NodeJmx;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.ClusterNode;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.longrun.ClientReport;
import io.gregor.itest.longrun.DefaultClients;
import io.gregor.itest.longrun.KafkaNode;
import io.gregor.itest.longrun.RunOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.core.ConditionTimeoutException;

/** Owned by the test thread. Three combined nodes under the three client libraries, and the settings that they accepted. */
final class LoadedCluster implements AutoCloseable {
    static final String CONTROLLER = "CONTROLLER";
    static final String PROTOCOLS = "listener.security.protocol.map";
    private static final String REFUSAL_FRAME =
            "Invalid value \\S+Exception: | for configuration Invalid dynamic configuration";
    private static final Duration EFFECT_LIMIT = Duration.ofSeconds(10);

    private final boolean isKafka;
    private final Path directory;
    private final Cluster cluster;
    private final Map<Integer, NodeSpec> specs = new HashMap<>();
    private final Map<Integer, NodeSpec> specsBeforeChange = new HashMap<>();
    private final Map<Integer, NodeJmx> jmx = new HashMap<>();
    private final List<String> remarks = new ArrayList<>();
    private DefaultClients clients;

    LoadedCluster(boolean isKafka, Path directory, String interBrokerProtocol) {
        this.isKafka = isKafka;
        this.directory = directory;
        cluster = new Cluster(directory, BROKERS, spec -> {
            specs.put(spec.id(), inDynamicQuorum(spec).with(firstSettings(interBrokerProtocol)));
            return node(specs.get(spec.id()));
        });
    }

    private ClusterNode node(NodeSpec spec) {
        return isKafka ? new KafkaNode(spec, RunOptions.requireKafkaLibs()) : new GregorNode(spec);
    }

    /** A static quorum would pin the controllers' ports. */
    private NodeSpec inDynamicQuorum(NodeSpec spec) {
        String voters = BROKERS.stream()
                .map(id -> id + "@127.0.0.1:" + cluster.controllerPort(id) + ":" + new Uuid(id, id))
                .collect(Collectors.joining(","));
        return spec.with(List.of("controller.quorum.voters=", bootstrapServers(cluster::controllerPort)))
                .formattedWith("--initial-controllers", voters);
    }

    private static String bootstrapServers(IntFunction<Integer> port) {
        return BROKERS.stream()
                .map(id -> "127.0.0.1:" + port.apply(id))
                .collect(Collectors.joining(",", "controller.quorum.bootstrap.servers=", ""));
    }

    private List<String> firstSettings(String protocol) {
        List<String> settings = new ArrayList<>(List.of(
                PROTOCOLS + "=PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_SSL,REPLICATION:" + protocol,
                "sasl.mechanism.controller.protocol=PLAIN",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "auto.leader.rebalance.enable=false",
                "gregor.cluster.secret=the-secret-of-the-nodes-of-this-run"));
        settings.addAll(new Credentials(this, CONTROLLER).first("SASL_SSL"));
        settings.addAll(new Credentials(this, "REPLICATION").first(protocol));
        return settings;
    }

    void start() throws IOException {
        cluster.start();
        for (int id : BROKERS) {
            jmx.put(id, cluster.jmx(id));
        }
        DefaultClients.LIBRARIES.forEach(topic -> cluster.topics().create(topic, 3, "min.insync.replicas=2"));
        clients = new DefaultClients(cluster.bootstrap(), directory);
        clients.start();
        clients.during(() -> idle(5));
    }

    /** Makes the change under load. The measurement goes on for a while, because old connections end later. */
    Outcome measure(Change change) {
        remarks.clear();
        specsBeforeChange.putAll(specs);

        List<ClientReport> reports = clients.during(() -> {
            change.steps().accept(this);
            idle(1);
        });
        cluster.topics().awaitFullIsr();
        change.check().accept(this);
        return new Outcome(reports, List.copyOf(remarks));
    }

    /** Takes back the accepted steps of an unfinished change. Kafka would refuse later changes because of them. */
    void undo() {
        specsBeforeChange.forEach((id, before) -> {
            List<String> earlier = specs.put(id, before).settings().stream()
                    .skip(before.settings().size())
                    .map(setting -> setting.split("=")[0])
                    .distinct()
                    .map(key ->
                            before.setting(key).map(value -> key + "=" + value).orElse(key))
                    .toList();
            if (!earlier.isEmpty()) {
                alter(id.toString(), earlier);
            }
        });
        idle(2);
    }

    /** Lets each client write and read the records of that many seconds. */
    void idle(int seconds) {
        IntStream.range(0, seconds).forEach(second -> clients.awaitProgress());
    }

    /** Adds words to the cell of the current change. */
    void remark(String words) {
        remarks.add(words);
    }

    void set(String... settings) {
        set(id -> List.of(settings));
    }

    /** Changes one node after the other, each with one request of the Admin client. */
    void set(IntFunction<List<String>> settingsOfNode) {
        for (int id : BROKERS) {
            List<String> settings = settingsOfNode.apply(id);
            alter(String.valueOf(id), settings);
            specs.put(id, specs.get(id).with(settings));
        }
    }

    void setClusterDefault(String setting) {
        alter("", List.of(setting));
    }

    /** A key without a value is deleted. */
    private void alter(String resource, List<String> settings) {
        List<AlterConfigOp> changes = settings.stream()
                .map(setting -> setting.split("=", 2))
                .map(parts -> parts.length == 1
                        ? new AlterConfigOp(new ConfigEntry(parts[0], null), AlterConfigOp.OpType.DELETE)
                        : new AlterConfigOp(new ConfigEntry(parts[0], parts[1]), AlterConfigOp.OpType.SET))
                .toList();
        try {
            Waits.get(cluster.admin()
                    .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, resource), changes))
                    .all());
        } catch (IllegalStateException failed) {
            if (failed.getCause() instanceof ApiException refusal && !(refusal instanceof RetriableException)) {
                throw new Change.NotMade(
                        "refused: `" + refusal.getMessage().replaceAll(REFUSAL_FRAME, "") + "`", refusal);
            }
            throw failed;
        }
    }

    /** Waits until the assertion holds for each node. {@code otherwise} says what is wrong if it does not. */
    void awaitEffect(String otherwise, IntConsumer assertion) {
        try {
            BROKERS.forEach(id -> Waits.soon()
                    .atMost(EFFECT_LIMIT)
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertion.accept(id)));
        } catch (ConditionTimeoutException late) {
            throw new Change.NotMade("accepted, but " + otherwise, late);
        }
    }

    /** Restarts a node with all accepted settings in its file. */
    void restart(int id) {
        Utils.closeQuietly(jmx.remove(id), "JMX connection");
        cluster.stop(id);
        String controllers = bootstrapServers(voter -> port(voter, CONTROLLER));
        cluster.restartAs(id, first -> node(specs.get(id).with(List.of(controllers))));
        cluster.topics().awaitFullIsr();
    }

    /** Returns the output of a command that must succeed. */
    String shell(int id, String command) {
        Finished finished = cluster.shell(id, command);
        assertThat(finished.status()).as(finished.output()).isZero();
        return finished.output();
    }

    String setting(int id, String key) {
        return specs.get(id).setting(key).orElseThrow();
    }

    String interBrokerListener() {
        return setting(1, "inter.broker.listener.name");
    }

    String interBrokerProtocol() {
        return lastPart(setting(1, PROTOCOLS), interBrokerListener());
    }

    int port(int id, String listener) {
        return Integer.parseInt(lastPart(setting(id, "listeners"), listener));
    }

    private static String lastPart(String list, String listener) {
        return Stream.of(list.split(","))
                .filter(entry -> entry.startsWith(listener + ":"))
                .map(entry -> entry.substring(entry.lastIndexOf(':') + 1))
                .findFirst()
                .orElseThrow();
    }

    List<String> threads(int id) {
        return jmx.get(id).threads("");
    }

    boolean isKafka() {
        return isKafka;
    }

    Path directory() {
        return directory;
    }

    Cluster cluster() {
        return cluster;
    }

    DefaultClients clients() {
        return clients;
    }

    @Override
    public void close() {
        Utils.closeQuietly(clients, "clients");
        jmx.values().forEach(connection -> Utils.closeQuietly(connection, "JMX connection"));
        cluster.close();
    }
}
