package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.ClusterNode;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.cluster.Voters;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestKey;
import io.gregor.itest.security.TestStores;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Owned by the test thread. Replaces the active one of three controllers, and changes the password, certificate authority
 * and port of all, under {@link DefaultClients}. Then nodes start again with their old files. Runs only with
 * {@code -Dgregor.it.controllers=true}.
 */
@LongRun(property = "gregor.it.controllers")
class ControllerChangesIT {
    private static final List<Integer> FIRST_VOTERS = List.of(100, 101, 102);
    private static final int NEWCOMER = 103;
    private static final String PREFIX = "listener.name.controller.";

    private final Map<Integer, Integer> ports = new HashMap<>();
    private Cluster cluster;
    private int writes;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void noErrorReachesAnApplication() throws Exception {
        DefaultClients.assertInstalled();
        System.out.println("controller changes: directory=" + directory);
        try (Cluster started = new Cluster(directory, FIRST_VOTERS, this::node)) {
            cluster = started;
            cluster.start();
            DefaultClients.LIBRARIES.forEach(topic -> cluster.topics().create(topic, 3, "min.insync.replicas=2"));
            try (DefaultClients clients = new DefaultClients(cluster.bootstrap(), directory)) {
                clients.start();
                clients.awaitProgress();
                step(clients, "active controller replaced", this::replaceActive);
                step(clients, "password", this::rotatePassword);
                step(clients, "certificate authority", this::rotateAuthority);
                step(clients, "ports", this::movePorts);
                step(clients, "all controllers and a broker restarted", this::restart);
                System.out.println("PASSED: " + clients.tallies());
            }
        } catch (RuntimeException | AssertionError failure) {
            System.out.println("FAILED: directory=" + directory + " " + failure);
            throw failure;
        }
    }

    private void step(DefaultClients clients, String name, Runnable change) {
        long startNs = System.nanoTime();
        List<ClientReport> reports = clients.during(() -> {
            change.run();
            writeMetadata();
        });
        System.out.println(name + ": seconds="
                + Duration.ofNanos(System.nanoTime() - startNs).toSeconds() + " " + reports);
        reports.forEach(ClientReport::assertNoErrorOrLoss);
    }

    /** Each broker forwards a change to the active controller, and reads it from the metadata log. */
    private void writeMetadata() {
        cluster.topics().setOnBrokers("max.connections=" + (1_000 + writes++));
    }

    private void replaceActive() {
        cluster.add(NEWCOMER);
        voters().add(NEWCOMER, port(NEWCOMER));
        int active = voters().leader();
        voters().remove(active);
        cluster.stop(active);
        ports.remove(active);
        writeMetadata();
        assertThat(voters().ports()).isEqualTo(ports);
    }

    private void rotatePassword() {
        setOnAll(login("old", "old", "new"));
        setOnAll(login("new", "old", "new"));
        setOnAll(login("new", "new"));
    }

    private void rotateAuthority() {
        setOnAll(trustStore("both", TestCertificates.authority(), TestCertificates.otherAuthority()));
        setOnAll(keyStore("new", TestCertificates.serverOfOtherAuthority()));
        setOnAll(trustStore("new", TestCertificates.otherAuthority()));
    }

    /** The active controller is first, so that one move is sure to need an election. */
    private void movePorts() {
        Set<Integer> order = new LinkedHashSet<>(List.of(voters().leader()));
        order.addAll(ports.keySet());
        for (int id : order) {
            ports.put(id, GregorProcess.freePort());
            set(id, listeners(cluster.spec(id)));
        }
        writeMetadata();
        assertThat(voters().ports()).isEqualTo(ports);
    }

    /** The two brokers that keep running accept only the new authority, and know only the new password. */
    private void restart() {
        int[] controllers = ports.keySet().stream().mapToInt(id -> id).toArray();
        cluster.stop(1);
        cluster.kill(controllers);
        cluster.restart(
                IntStream.concat(IntStream.of(controllers), IntStream.of(1)).toArray());
        cluster.topics().awaitFullIsr();
        assertThat(voters().ports()).isEqualTo(ports);
    }

    private void setOnAll(String setting) {
        cluster.ids().stream().filter(cluster::isAlive).forEach(id -> set(id, setting));
    }

    private void set(int id, String setting) {
        Finished finished = cluster.shell(id, "config:set '" + setting + "'");
        assertThat(finished.status()).as("node=%d %s", id, finished.output()).isZero();
    }

    private Voters voters() {
        return new Voters(cluster.admin());
    }

    private ClusterNode node(NodeSpec plain) {
        NodeSpec spec = plain.with(List.of(
                "controller.quorum.voters=",
                "controller.quorum.bootstrap.servers=" + firstVoters(id -> "127.0.0.1:" + port(id)),
                "listener.security.protocol.map=CONTROLLER:SASL_SSL,PLAINTEXT:PLAINTEXT,REPLICATION:PLAINTEXT,TEST:PLAINTEXT",
                "sasl.mechanism.controller.protocol=PLAIN",
                PREFIX + "sasl.enabled.mechanisms=PLAIN",
                PREFIX + "ssl.client.auth=required",
                PREFIX + "ssl.keystore.password=" + TestKey.PASSWORD,
                PREFIX + "ssl.truststore.password=" + TestKey.PASSWORD,
                keyStore("of-" + plain.id(), TestCertificates.server()),
                trustStore("of-" + plain.id(), TestCertificates.authority()),
                login("old", "old")));
        if (!spec.isController()) {
            return new GregorNode(spec);
        }
        NodeSpec controller = spec.with(List.of("controller.listener.names=CONTROLLER,TEST", listeners(spec)));
        String initial = firstVoters(id -> id + "@127.0.0.1:" + port(id) + ":" + new Uuid(id, id));
        return new GregorNode(
                spec.id() == NEWCOMER
                        ? controller.formattedWith("--no-initial-controllers")
                        : controller.formattedWith("--initial-controllers", initial));
    }

    /** At the listener TEST, the cluster sees that the node responds. */
    private String listeners(NodeSpec controller) {
        return "listeners=CONTROLLER://127.0.0.1:" + port(controller.id()) + ",TEST://127.0.0.1:" + controller.port();
    }

    private int port(int id) {
        return ports.computeIfAbsent(id, absent -> GregorProcess.freePort());
    }

    private static String firstVoters(Function<Integer, String> entry) {
        return FIRST_VOTERS.stream().map(entry).collect(Collectors.joining(","));
    }

    private String keyStore(String name, TestKey key) {
        return PREFIX + "ssl.keystore.location=" + key.jks(directory.resolve("key-" + name + ".jks"));
    }

    private String trustStore(String name, X509Certificate... authorities) {
        return PREFIX + "ssl.truststore.location="
                + TestStores.trustJks(directory.resolve("trust-" + name + ".jks"), authorities);
    }

    private static String login(String own, String... accepted) {
        String users =
                Stream.of(accepted).map(" user_%1$s=\"%1$s-secret\""::formatted).collect(Collectors.joining());
        return PREFIX
                + "plain.sasl.jaas.config=%s required username=\"%s\" password=\"%s-secret\"%s;"
                        .formatted(PlainLoginModule.class.getName(), own, own, users);
    }
}
