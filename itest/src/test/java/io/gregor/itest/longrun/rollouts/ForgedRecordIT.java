package io.gregor.itest.longrun.rollouts;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.Background;
import io.gregor.itest.LongRun;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.GregorNode;
import io.gregor.itest.cluster.NodeSpec;
import io.gregor.itest.cluster.Waits;
import io.gregor.itest.plugins.recorded.CheckedVersion;
import io.gregor.itest.plugins.recorded.HandlerCalls;
import io.gregor.itest.shipped.Operator;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Only the cluster secret can change the record of plugins, and the secret can be changed node by node. */
@LongRun(property = "gregor.it.record")
class ForgedRecordIT {
    private static final String OLD_SECRET = "the-first-secret-of-this-test";
    private static final String NEW_SECRET = "the-second-secret-of-this-test";
    private static final ConfigResource DEFAULTS = new ConfigResource(ConfigResource.Type.BROKER, "");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private List<String> secrets = List.of("gregor.cluster.secret=" + OLD_SECRET);
    private Cluster cluster;
    private MetadataLog log;
    private CheckedVersion first;
    private CheckedVersion second;

    @BeforeEach
    void rollOut() throws IOException {
        cluster = new Cluster(directory, Cluster.BROKERS, this::node);
        cluster.start();
        log = new MetadataLog(cluster.spec(1));
        first = CheckedVersion.write(directory, 1);
        second = CheckedVersion.write(directory, 2);
        run(1, first.rollout());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** The cluster has no authorizer, so the client has every right. */
    @Test
    void aClientWithEveryRightChangesNothingThatRuns() throws IOException {
        String older = log.lastRecord();
        run(1, second.rollout());
        String right = log.lastRecord();
        assertThat(right).isNotEqualTo(older);
        String olderAsNewest = older.replaceAll("\"offset\":\\d+", "\"offset\":999999999");
        assertThat(olderAsNewest).isNotEqualTo(older);
        AlterConfigOp changed = set(
                MetadataLog.FIRST_PIECE,
                right.substring(0, right.indexOf(':')) + olderAsNewest.substring(olderAsNewest.indexOf(':')));
        AlterConfigOp deleted =
                new AlterConfigOp(new ConfigEntry(MetadataLog.FIRST_PIECE, null), AlterConfigOp.OpType.DELETE);
        AlterConfigOp replayed = set(MetadataLog.FIRST_PIECE, older);

        try (Admin client = Admin.create(cluster.clients().settings());
                HandlerCalls calls = new HandlerCalls(cluster)) {
            for (AlterConfigOp forgery : List.of(
                    changed, deleted, replayed, set(MetadataLog.FIRST_PIECE, "?"), set("cluster.plugins.1", older))) {
                int stores = count(right);
                store(client, forgery);
                soon().until(() -> count(right) > stores && log.lastRecord().equals(right));
                second.awaitOn(cluster, Cluster.BROKERS);
            }
            int joining = 4;
            for (AlterConfigOp forgery : List.of(changed, deleted, replayed)) {
                joinDuring(client, forgery, joining++);
                soon().ignoreExceptions().until(log::lastRecord, right::equals);
            }
            calls.finish(second);
        }
        assertValuesAreHidden();
    }

    /** The client stores its forgery again and again, ten times as often as a broker repairs the record. */
    private void joinDuring(Admin client, AlterConfigOp forgery, int id) {
        AtomicBoolean hasJoined = new AtomicBoolean();
        store(client, forgery);
        CompletableFuture<Void> forging = Background.run(
                () -> soon().forever().pollInterval(Duration.ofMillis(200)).until(() -> {
                    store(client, forgery);
                    return hasJoined.get();
                }));
        second.assertFirstOn(cluster, id);
        second.awaitOn(cluster, cluster.running());
        hasJoined.set(true);
        Waits.get(forging);
        cluster.stop(id);
    }

    @Test
    void theSecretChangesNodeByNodeAndNoPluginIsLost() throws IOException {
        try (PacedProducer producer =
                new PacedProducer(cluster, cluster.topics().create("orders", 3, "min.insync.replicas=2"))) {
            secrets = List.of("gregor.cluster.secret=" + NEW_SECRET, "gregor.cluster.previous.secret=" + OLD_SECRET);
            restart(1, first);
            run(2, second.rollout());
            restart(2, second);
            restart(3, second);

            secrets = List.of("gregor.cluster.secret=" + NEW_SECRET);
            Cluster.BROKERS.forEach(id -> restart(id, second));
            second.assertFirstOn(cluster, 4);
            for (int id : cluster.running()) {
                assertThat(cluster.shell(id, "cluster:status").output()).doesNotContain("cannot be verified");
            }
            run(2, "plugin:undo Checked");
            first.awaitOn(cluster, cluster.running());
            System.out.printf(
                    "new secret: longestPauseMs=%d acknowledged=%d errors=0%n",
                    producer.takeLongestPauseMs(), producer.acknowledged());
        }
        assertValuesAreHidden();
    }

    private void restart(int id, CheckedVersion serving) {
        cluster.stop(id);
        serving.assertFirstDuring(cluster, id, () -> cluster.restartAs(id, this::node));
        serving.awaitOn(cluster, Cluster.BROKERS);
        cluster.topics().awaitFullIsr();
    }

    private void assertValuesAreHidden() throws IOException {
        for (int id : cluster.ids()) {
            Path home = cluster.spec(id).home();
            assertThat(new MetadataLog(cluster.spec(id)).text())
                    .contains("Checked.cfg")
                    .doesNotContain(CheckedVersion.VALUE);
            for (String file : List.of("changes.jsonl", "plugin-record.json", "rollouts.json")) {
                assertThat(home.resolve(file)).content().contains("Checked.cfg").doesNotContain(CheckedVersion.VALUE);
            }
            assertThat(cluster.logText(id)).doesNotContain(CheckedVersion.VALUE);
        }
    }

    private int count(String record) throws IOException {
        return log.text().split(Pattern.quote(record), -1).length - 1;
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }

    private static void store(Admin client, AlterConfigOp change) {
        Waits.get(client.incrementalAlterConfigs(Map.of(DEFAULTS, List.of(change)))
                .all());
    }

    private void run(int id, String command) {
        new Operator(cluster.spec(id).home()).run(command);
    }

    private GregorNode node(NodeSpec spec) {
        return new GregorNode(spec.with(secrets));
    }
}
