package io.gregor.itest.plugins;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.itest.cluster.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rollouts beside a producer with default settings, which must not see an error. */
public class RolloutCases {
    /** A busy machine is slow for no reason of the change. */
    private static final String ANY_LATENCY = " --max-latency 1000x";

    private static final String BRIEFLY = " --for 1s --max-errors 100%" + ANY_LATENCY;

    private final Queue<Exception> errors = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);

    @TempDir
    private Path jars;

    private Cluster cluster;
    private KafkaProducer<String, String> producer;

    @BeforeEach
    void produce() {
        cluster = SharedCluster.borrow();
        producer = cluster.clients().producer();
        for (int broker : Cluster.BROKERS) {
            TopicPartition partition = cluster.topics().create("rollout-" + System.nanoTime(), List.of(broker));
            ProducerRecord<String, String> record = new ProducerRecord<>(partition.topic(), "x".repeat(200));
            Waits.get(producer.send(record));
            var unused = threads.scheduleWithFixedDelay(() -> send(record), 0, 100, TimeUnit.MILLISECONDS);
        }
    }

    private void send(ProducerRecord<String, String> record) {
        var unused = producer.send(record, (stored, error) -> {
            if (error != null) {
                errors.add(error);
            }
        });
    }

    @AfterEach
    void noClientNoticed() {
        threads.shutdown();
        cluster.shell(1, "rollout:abort");
        cluster.awaitUnfenced();
        cluster.shell(1, "plugin:remove " + RolloutJars.NAME + " --cluster");
        soon().until(threads::isTerminated);
        producer.close();
        assertThat(errors).isEmpty();
    }

    @Test
    void pluginOfOneNodeReachesAllAndItsBadSuccessorOnlyOne() throws IOException {
        Path good = RolloutJars.good(deploy(1));
        soon().until(() -> shell(1, 0, "plugin:list state=live").contains(RolloutJars.NAME));

        assertThat(rollout(1, 0, "plugin:rollout " + RolloutJars.NAME + " --allow-idle" + BRIEFLY))
                .contains("node 1: has this jar already", "rolled out", "nodes=1,2,3");
        assertThat(rollout(1, 1, "plugin:rollout " + RolloutJars.throwing(jars) + " --for 60s" + ANY_LATENCY))
                .contains("rolled back: node", "failed requests")
                .containsOnlyOnce("on trial for");

        for (int broker : Cluster.BROKERS) {
            assertThat(deploy(broker).resolve(good.getFileName())).hasSameBinaryContentAs(good);
            soon().untilAsserted(() -> assertThat(shell(broker, 0, "plugin:list " + RolloutJars.NAME))
                    .contains("1.0.0", "live")
                    .doesNotContain("1.1.0"));
        }
    }

    @Test
    @LongRun(property = LongRun.VARIANTS)
    void sourceFileReachesAllAsItsLastGoodBundleAndItsRemovalIsUndone() throws IOException {
        Path source = deploy(1).resolve("NeedsKey.java");
        Files.copy(GregorProcess.DISTRIBUTION.resolve("examples/NeedsKey.java"), source);
        soon().until(() -> shell(1, 0, "plugin:list state=live").contains("NeedsKey"));
        Files.writeString(source, "class Unfinished {");

        assertThat(rollout(1, 0, "plugin:rollout NeedsKey --allow-idle" + BRIEFLY))
                .contains("node 1: has this jar already", "rolled out", "nodes=1,2,3");
        for (int broker : List.of(2, 3)) {
            assertThat(deploy(broker).resolve("NeedsKey.jar"))
                    .hasSameBinaryContentAs(deploy(1).resolveSibling("compiled/NeedsKey.jar"));
            soon().until(() -> shell(broker, 0, "plugin:list state=live").contains("NeedsKey"));
        }

        assertThat(rollout(2, 0, "plugin:remove NeedsKey --cluster")).contains("rolled out", "nodes=1,2,3");
        Cluster.BROKERS.forEach(
                broker -> soon().until(() -> !shell(broker, 0, "plugin:list").contains("NeedsKey")));

        assertThat(rollout(1, 0, "plugin:undo NeedsKey")).contains("rolled out: NeedsKey", "nodes=1,2,3");
        rollout(1, 0, "plugin:remove NeedsKey --cluster");
    }

    @Test
    @LongRun(property = LongRun.VARIANTS)
    void rolloutNamesANodeThatLacksTheLibrary() throws IOException {
        WordsLibrary.write(deploy(1), 1);
        WordsLibrary.write(deploy(2), 1);
        WordsLibrary.writeSource(deploy(1), "");
        soon().until(() -> shell(1, 0, "plugin:list state=live").contains("NeedsKey"));
        soon().until(() -> shell(2, 0, "plugin:list state=live").contains(WordsLibrary.NAME));

        assertThat(rollout(1, 1, "plugin:rollout NeedsKey --dry-run"))
                .contains("refused, nothing has changed: node 3: package missing");

        rollout(1, 0, "plugin:rollout " + WordsLibrary.NAME + " --allow-idle" + BRIEFLY);
        rollout(1, 0, "plugin:rollout NeedsKey --allow-idle" + BRIEFLY);
        assertThat(shell(3, 1, "plugin:remove " + WordsLibrary.NAME + " --cluster"))
                .contains("plugins=NeedsKey import it");
        rollout(1, 0, "plugin:remove NeedsKey --cluster");
        rollout(1, 0, "plugin:remove " + WordsLibrary.NAME + " --cluster --force");
    }

    @Test
    void badSettingGoesBackAndAGoodOneBecomesTheClusterDefault() {
        assertThat(rollout(1, 1, "config:rollout message.max.bytes=128" + ANY_LATENCY))
                .contains("rolled back: node", "MESSAGE_TOO_LARGE")
                .containsOnlyOnce("on trial for");
        assertThat(shell(2, 0, "config:show message.max.bytes")).contains("value        1048588");

        assertThat(rollout(1, 0, "config:rollout message.max.bytes=2000000 --allow-idle" + BRIEFLY))
                .contains("rolled out", "nodes=1,2,3,100");
        for (int broker : Cluster.BROKERS) {
            assertThat(shell(broker, 0, "config:show message.max.bytes"))
                    .contains("value        2000000", "dynamic, all nodes");
        }
    }

    @Test
    void anotherBrokerShowsAndAbortsARolloutAndCannotStartASecond() {
        Future<String> first = threads.submit(
                () -> rollout(1, 1, "config:rollout queued.max.requests=600 --for 4m --max-errors 100%" + ANY_LATENCY));
        soon().until(() -> Cluster.BROKERS.stream().anyMatch(this::hasValueOnTrial));

        assertThat(shell(3, 0, "rollout:show")).contains("queued.max.requests=600", "steered by node 1");
        assertThat(rollout(3, 1, "config:rollout queued.max.requests=700")).contains("is in progress");
        assertThat(shell(3, 0, "rollout:abort")).contains("rolled back: aborted by");

        assertThat(Waits.get(first)).contains("rolled back: aborted by");
        assertThat(Cluster.BROKERS).noneMatch(this::hasValueOnTrial);
        soon().until(() -> shell(2, 0, "change:list source=rollout").contains("aborted by"));
    }

    private boolean hasValueOnTrial(int broker) {
        return cluster.shell(broker, "config:show queued.max.requests").output().contains("on trial");
    }

    private Path deploy(int broker) {
        return cluster.spec(broker).home().resolve("deploy");
    }

    /** A rollout is refused while a broker is fenced, which a stall can cause. */
    private String rollout(int node, int status, String command) {
        cluster.awaitUnfenced();
        return shell(node, status, command);
    }

    private String shell(int node, int status, String command) {
        var finished = cluster.shell(node, command);
        assertThat(finished.output()).as("log lines stay out of the shell").doesNotContain("] INFO ");
        assertThat(finished.status()).as("%s: %s", command, finished.output()).isEqualTo(status);
        return finished.output();
    }
}
