package io.gregor.itest.replication;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.LongRun;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestKey;
import io.gregor.itest.security.TestStores;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The inter-broker listener moves, and its secrets change, while clients work. Each test ends by walking back. */
public class InterBrokerCases {
    private static final String NAME = "inter.broker.listener.name";
    private static final String MECHANISM = "sasl.mechanism.inter.broker.protocol=";
    private static final String REPLICATION = "listener.name.replication.";
    private static final String INTERNAL = "listener.name.internal.";
    private static final Pattern CONNECTION = Pattern.compile("127\\.0\\.0\\.1:\\d+-127\\.0\\.0\\.1:[-0-9]+");

    private Cluster cluster;
    private List<TopicPartition> partitions;
    private SteadyTraffic traffic;
    private boolean isBack;

    @BeforeEach
    void start() {
        cluster = SharedCluster.borrow();
        partitions = cluster.topics().create("inter-broker-" + UUID.randomUUID(), 3, "min.insync.replicas=3");
        traffic = new SteadyTraffic(cluster, partitions);
    }

    @AfterEach
    void stop() {
        traffic.close();
        if (!isBack) {
            SharedCluster.discard();
        }
    }

    @Test
    void portNameAndProtocolMove() {
        onAll(id -> shell(id, "listener:set REPLICATION address=" + freeAddress()));
        reconnect("REPLICATION");
        moveToPlainListener();
        secureInPlace();
        commitTransaction();
        traffic.assertIntact();

        restartAsLeader();
        cluster.clients().write(partitions.get(0), List.of("after the restart"));

        onAll(id -> shell(id, "listener:add REPLICATION " + freeAddress() + " --protocol SASL_SSL"));
        onAll(id -> onceKnown(id, "config:unset " + NAME));
        SharedCluster.borrow();
        isBack = true;
    }

    private void restartAsLeader() {
        cluster.stop(3);
        cluster.restart(3);
        cluster.topics().awaitFullIsr();
        cluster.topics().moveLeader(partitions.get(0), 3);
    }

    private void moveToPlainListener() {
        onAll(id -> {
            shell(id, "listener:add INTERNAL " + freeAddress() + " --protocol PLAINTEXT");
            if (id == 1) {
                assertThatThrownBy(() -> set(1, NAME + "=INTERNAL"))
                        .hasStackTraceContaining("is no listener of broker 2");
            }
        });
        onceKnown(1, "config:set " + NAME + "=INTERNAL");
        assertRefused("listener:remove REPLICATION", "replicates over it");
        onceKnown(2, "config:set " + NAME + "=INTERNAL");
        set(3, NAME + "=INTERNAL");
        onAll(id -> shell(id, "listener:remove REPLICATION"));
        traffic.awaitProgress();
    }

    private void secureInPlace() {
        onAll(id -> {
            set(
                    id,
                    INTERNAL + "ssl.keystore.location=" + file(id, "key.p12"),
                    INTERNAL + "ssl.keystore.password=" + TestKey.PASSWORD,
                    INTERNAL + "ssl.truststore.location=" + file(id, "trust.p12"),
                    INTERNAL + "ssl.truststore.password=" + TestKey.PASSWORD,
                    INTERNAL + "sasl.enabled.mechanisms=PLAIN",
                    INTERNAL + plain("moved", "moved"));
            if (id == 1) {
                assertRefused("listener:set INTERNAL protocol=SSL", "without " + INTERNAL + "ssl.truststore.location");
            }
        });
        shell(1, "listener:set INTERNAL protocol=SSL");
        shell(2, "listener:set INTERNAL protocol=SASL_SSL");
        awaitLogin(2, "moved");
        reconnect("INTERNAL");
    }

    /** Verification and markers go to other brokers, because each broker leads one partition. */
    private void commitTransaction() {
        List<TopicPartition> written = cluster.topics().create("inter-broker-transaction", 3);
        try (KafkaProducer<String, String> producer = cluster.clients().producer("transactional.id=inter-broker")) {
            producer.initTransactions();
            producer.beginTransaction();
            written.forEach(one -> producer.send(new ProducerRecord<>(one.topic(), one.partition(), null, "value")));
            producer.flush();
            producer.commitTransaction();
        }
        written.forEach(one -> soon().until(() -> cluster.topics().offset(one, OffsetSpec.latest()) >= 2));
    }

    @Test
    @LongRun(property = "gregor.it.rotation")
    void authorityAndPasswordsChange() {
        X509Certificate previous = TestCertificates.authority();
        X509Certificate next = TestCertificates.otherAuthority();
        String trust = REPLICATION + "ssl.truststore.location=";
        assertThatThrownBy(() -> set(1, REPLICATION + plain("second", "broker", "second")))
                .hasStackTraceContaining("would no longer reach broker");

        onAll(id -> set(
                id,
                trust + TestStores.trustPkcs12(file(id, "both.p12"), previous, next),
                REPLICATION + plain("broker", "broker", "second")));
        onAll(id -> set(
                id,
                REPLICATION + "ssl.keystore.location="
                        + TestCertificates.serverOfOtherAuthority().pkcs12(file(id, "next-key.p12")),
                REPLICATION + plain("second", "broker", "second")));
        onAll(id -> set(
                id,
                trust + TestStores.trustPkcs12(file(id, "next-trust.p12"), next),
                REPLICATION + plain("second", "second")));
        awaitLogin(1, "second");
        reconnect("REPLICATION");

        changeToScram();
        restartAsLeader();
        replaceFiles(id -> TestStores.trustPkcs12(file(id, "next-trust.p12"), previous, next));
        replaceFiles(id -> TestCertificates.server().pkcs12(file(id, "next-key.p12")));
        replaceFiles(id -> TestStores.trustPkcs12(file(id, "next-trust.p12"), previous));
        reconnect("REPLICATION");

        onAll(id -> set(id, REPLICATION + plain("broker", "broker")));
        onAll(id -> set(id, MECHANISM + "PLAIN"));
        traffic.assertIntact();
        SharedCluster.borrow();
        isBack = true;
    }

    private void changeToScram() {
        setScramPassword("third", "third-secret");
        setScramPassword("fourth", "fourth-secret");
        onAll(id -> set(id, REPLICATION + "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256", scram("third")));
        onAll(id -> set(id, MECHANISM + "SCRAM-SHA-256"));
        onAll(id -> set(id, scram("fourth")));
        setScramPassword("third", UUID.randomUUID().toString());
        awaitLogin(1, "fourth");
    }

    private void replaceFiles(Consumer<Integer> write) {
        onAll(write.andThen(id -> shell(id, "certificate:reload REPLICATION")));
    }

    /** Closes all connections of a listener. Records are only acknowledged when every follower has a new one. */
    private void reconnect(String listener) {
        traffic.awaitProgress();
        int closed = 0;
        for (int id : Cluster.BROKERS) {
            for (Matcher open = CONNECTION.matcher(shell(id, "connection:list listener=" + listener));
                    open.find();
                    closed++) {
                cluster.shell(id, "connection:kill " + open.group());
            }
        }
        assertThat(closed).isPositive();
        traffic.awaitProgress();
    }

    private void awaitLogin(int id, String user) {
        if (partitions.stream().noneMatch(one -> cluster.topics().state(one).leader() == id)) {
            cluster.topics().moveLeader(partitions.get(0), id);
        }
        soon().untilAsserted(() ->
                assertThat(shell(id, "connection:list")).containsPattern("(?i)User:" + user + " .* Fetch "));
    }

    private void setScramPassword(String user, String password) {
        ScramCredentialInfo hash = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        get(cluster.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, hash, password)))
                .all());
    }

    private static String scram(String user) {
        return REPLICATION + "scram-sha-256.sasl.jaas.config=" + ScramLoginModule.class.getName() + login(user) + ";";
    }

    private static String plain(String user, String... accepted) {
        return "plain.sasl.jaas.config=" + PlainLoginModule.class.getName() + login(user)
                + Stream.of(accepted)
                        .map(one -> " user_" + one + "=\"" + one + "-secret\"")
                        .collect(Collectors.joining())
                + ";";
    }

    private static String login(String user) {
        return " required username=\"" + user + "\" password=\"" + user + "-secret\"";
    }

    private void set(int id, String... assignments) {
        List<AlterConfigOp> changes = Stream.of(assignments)
                .map(one -> one.split("=", 2))
                .map(parts -> new AlterConfigOp(new ConfigEntry(parts[0], parts[1]), AlterConfigOp.OpType.SET))
                .toList();
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(id));
        get(cluster.admin().incrementalAlterConfigs(Map.of(broker, changes)).all());
    }

    /** Runs a command when the new listeners of the others have reached this broker's metadata. */
    private void onceKnown(int id, String command) {
        Finished result = soon().until(
                        () -> cluster.shell(id, command), one -> !one.output().contains("is no listener of broker"));
        assertThat(result.status()).as(result.output()).isZero();
    }

    /** Only unfenced brokers are asked for their settings, and a stall can fence them. */
    private void assertRefused(String command, String reason) {
        cluster.awaitUnfenced();
        Finished result = cluster.shell(1, command);
        assertThat(result.output()).contains(reason);
        assertThat(result.status()).isNotZero();
    }

    private String shell(int id, String command) {
        Finished result = cluster.shell(id, command);
        assertThat(result.status()).as(result.output()).isZero();
        return result.output();
    }

    private Path file(int id, String name) {
        return cluster.spec(id).home().resolve(name);
    }

    private static String freeAddress() {
        return "127.0.0.1:" + GregorProcess.freePort();
    }

    private static void onAll(Consumer<Integer> step) {
        Cluster.BROKERS.forEach(step);
    }
}
