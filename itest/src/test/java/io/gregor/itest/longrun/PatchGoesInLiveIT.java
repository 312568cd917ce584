package io.gregor.itest.longrun;

import static io.gregor.itest.cluster.Cluster.BROKERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.GregorProcess.Finished;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestKey;
import io.gregor.itest.security.TestStores;
import io.gregor.itest.update.NextRelease;
import io.gregor.itest.update.StatefulClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes of the previous release take this build without a restart, go back, and take it again. They have SASL_SSL,
 * ACLs and all shipped plugins. Runs only with that release's distribution, such as
 * {@code -Dgregor.it.patch.from=/opt/gregor-0.3.0}. Owned by the test thread.
 */
@LongRun(property = PatchGoesInLiveIT.FROM, inGroup = "")
class PatchGoesInLiveIT {
    static final String FROM = "gregor.it.patch.from";

    /** The nodes and their clients share a machine, so the latency of a node says nothing about its release. */
    private static final String WATCH = " --cluster --for 5s --max-latency 1000x";

    private static final Pattern PAUSE = Pattern.compile("pauseMs=(\\d+)");

    private final Path previous = Path.of(System.getProperty(FROM, ""));
    private final Map<Integer, Integer> securePorts = new TreeMap<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private Cluster cluster;
    private DefaultClients libraries;
    private StatefulClients stateful;
    private GuardedLoad guarded;

    @Test
    void noClientNoticesTheUpdateOrItsUndo() throws Exception {
        if (!Files.isExecutable(previous.resolve("bin/gregor"))) {
            throw RunOptions.refused(FROM, previous.toString(), "the absolute path of a directory with bin/gregor");
        }
        DefaultClients.assertInstalled();
        NextRelease patch = NextRelease.copyOf(GregorProcess.DISTRIBUTION, folder);
        String before = NextRelease.versionOf(previous);
        System.out.println("live update: from=" + before + " to=" + patch.version() + " directory=" + folder);
        try (Cluster started = new Cluster(folder, BROKERS, this::node)) {
            cluster = started;
            cluster.start();
            admitAlice();
            List<TopicPartition> orders = GuardedLoad.prepare(cluster);
            try (DefaultClients ofLibraries = startLibraries();
                    StatefulClients withState = new StatefulClients(ofLibraries.javaConnection());
                    GuardedLoad underRules = new GuardedLoad(ofLibraries.javaConnection(), orders)) {
                libraries = ofLibraries;
                stateful = withState;
                guarded = underRules;
                stateful.start();

                change("shell update:show --cluster", before);
                change("update " + patch.directory() + WATCH, patch.version());
                change("shell update:undo --cluster", before);
                change("update " + patch.directory() + WATCH, patch.version());

                stateful.finish();
                stateful.assertStored();
            }
            // No supervisor runs, so a process that had ended would still be gone.
            assertThat(BROKERS).allMatch(cluster::isAlive);
            BROKERS.forEach(id -> assertThat(cluster.logText(id).lines()).noneMatch(line -> line.contains("] ERROR ")));
            System.out.println("PASSED: longest pauseMs in the nodes' logs=" + longestLoggedPauseMs());
        }
    }

    /** Runs a command of the installed release under load, after which all nodes must run that version. */
    private void change(String command, String version) {
        List<ClientReport> reports = libraries.during(() -> {
            Finished finished = cluster.gregor(previous, 1, command);
            System.out.println("$ gregor " + command + "\n" + finished.output());
            assertThat(finished.status()).as(finished.output()).isZero();
            stateful.awaitProgress();
            guarded.awaitProgress();
        });
        reports.forEach(System.out::println);
        for (ClientReport report : reports) {
            report.assertNoErrorOrLoss();
            assertThat(report.dropped())
                    .as("dropped connections of %s", report.library())
                    .isEmpty();
        }
        BROKERS.forEach(id -> assertRuns(id, version));
    }

    private void assertRuns(int id, String version) {
        assertThat(cluster.shell(id, "update:show").output()).containsPattern("running +" + Pattern.quote(version));
        assertThat(cluster.shell(id, "plugin:list state=live").output()).contains(GuardedLoad.SHIPPED);
    }

    private int longestLoggedPauseMs() {
        return BROKERS.stream()
                .flatMap(id -> PAUSE.matcher(cluster.logText(id)).results())
                .mapToInt(pause -> Integer.parseInt(pause.group(1)))
                .max()
                .orElse(0);
    }

    /** Only the test's own admin client uses the listener PLAINTEXT. */
    private GregorNode node(NodeSpec spec) {
        int port = securePorts.computeIfAbsent(spec.id(), id -> GregorProcess.freePort());
        Stream<String> logins = Stream.of("secure", "replication", "controller")
                .map(listener -> "listener.name." + listener + ".plain.sasl.jaas.config="
                        + "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"node\""
                        + " password=\"node-secret\" user_node=\"node-secret\" user_alice=\"alice-secret\";");
        List<String> settings = List.of(
                "listeners=" + spec.setting("listeners").orElseThrow() + ",SECURE://127.0.0.1:" + port,
                "listener.security.protocol.map="
                        + "PLAINTEXT:PLAINTEXT,SECURE:SASL_SSL,REPLICATION:SASL_SSL,CONTROLLER:SASL_SSL",
                "sasl.enabled.mechanisms=PLAIN",
                "sasl.mechanism.inter.broker.protocol=PLAIN",
                "sasl.mechanism.controller.protocol=PLAIN",
                "ssl.keystore.location="
                        + TestCertificates.server().jks(spec.home().resolve("key.jks")),
                "ssl.keystore.password=" + TestKey.PASSWORD,
                "ssl.truststore.location="
                        + TestStores.trustJks(spec.home().resolve("trust.jks"), TestCertificates.authority()),
                "ssl.truststore.password=" + TestKey.PASSWORD,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:node;User:ANONYMOUS",
                "default.replication.factor=3",
                "min.insync.replicas=2",
                "gregor.cluster.secret=the-secret-of-this-test");
        return new GregorNode(
                spec.with(StatefulClients.NODE_SETTINGS).with(settings).with(logins.toList()), () -> previous);
    }

    private void admitAlice() {
        AccessControlEntry all = new AccessControlEntry("User:alice", "*", AclOperation.ALL, AclPermissionType.ALLOW);
        List<AclBinding> acls = Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                .map(type -> new AclBinding(new ResourcePattern(type, "*", PatternType.LITERAL), all))
                .toList();
        Waits.get(cluster.admin().createAcls(acls).all());
    }

    private DefaultClients startLibraries() throws IOException {
        Path authority =
                Files.writeString(folder.resolve("authority.pem"), TestStores.pem(TestCertificates.authority()));
        String bootstrap =
                securePorts.values().stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        DefaultClients clients =
                new DefaultClients(bootstrap, folder, new ClientLogin("PLAIN", "alice", "alice-secret", authority));
        clients.topics().forEach(topic -> cluster.topics().create(topic, 3));
        clients.start();
        return clients;
    }
}
