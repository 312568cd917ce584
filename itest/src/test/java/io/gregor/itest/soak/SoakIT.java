package io.gregor.itest.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.itest.GregorProcess;
import io.gregor.itest.LongRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks for leaks under mixed load: the idle node uses no more resources at the end than after the first third. Runs
 * only with a duration, such as {@code -Dgregor.it.soak.seconds=1800}, and prints a line per minute. Short runs prove
 * nothing.
 */
@LongRun(property = SoakIT.SECONDS, inGroup = "1800")
class SoakIT {
    static final String SECONDS = "gregor.it.soak.seconds";

    private static final Duration WHOLE = Duration.ofSeconds(Long.getLong(SECONDS, 0));

    /** All temporary state must expire within this time. */
    private static final Duration LIMIT_TO_SETTLE = Duration.ofSeconds(90);

    private static final Map<String, String> SHORT = Map.of(
            "segment.bytes", "1048576",
            "retention.bytes", "4194304",
            "file.delete.delay.ms", "1000",
            "min.cleanable.dirty.ratio", "0.1");

    @TempDir
    Path home;

    @Test
    void nothingGrows() throws Exception {
        try (GregorProcess node = GregorProcess.start(
                home,
                "auto.create.topics.enable=false",
                "offsets.topic.num.partitions=4",
                "transaction.state.log.num.partitions=4",
                "share.coordinator.state.topic.num.partitions=4",
                "log.retention.check.interval.ms=1000",
                "log.cleaner.backoff.ms=1000",
                "producer.id.expiration.ms=5000",
                "producer.id.expiration.check.interval.ms=1000",
                "transactional.id.expiration.ms=5000",
                "transaction.remove.expired.transaction.cleanup.interval.ms=1000",
                "quota.window.size.seconds=1")) {
            prepare(node);
            Workload workload = new Workload(tasks());

            workload.run(node, WHOLE.dividedBy(3), () -> print("first part", node));
            Footprint before = settled(node);
            workload.run(node, WHOLE.minus(WHOLE.dividedBy(3)), () -> print("second part", node));

            System.out.println("done: " + workload.done());
            System.out.println("before: " + before);
            assertThat(workload.faults()).isEmpty();
            assertThat(workload.done().values()).allMatch(count -> count > 0);
            AtomicReference<Footprint> after = new AtomicReference<>(before);
            await().atMost(LIMIT_TO_SETTLE).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                after.set(Footprint.of(node));
                assertThat(after.get()).matches(now -> now.hasNotGrownSince(before), "no larger than " + before);
            });
            System.out.println("after: " + after.get());
        }
    }

    private static Map<String, SoakTask> tasks() {
        Map<String, SoakTask> tasks = new LinkedHashMap<>();
        tasks.put("produce", RecordTasks::produce);
        tasks.put("overwrite", RecordTasks::overwrite);
        tasks.put("transact", RecordTasks::transact);
        tasks.put("read-committed", RecordTasks::readCommitted);
        tasks.put("consume", RecordTasks::consume);
        tasks.put("produce-to-share", RecordTasks::produceToShare);
        tasks.put("share", RecordTasks::share);
        tasks.put("topics", NodeTasks::topics);
        tasks.put("changes", NodeTasks::changes);
        tasks.put("quotas", NodeTasks::quotas);
        tasks.put("connections", NodeTasks::connections);
        return tasks;
    }

    private static void prepare(GregorProcess node) throws Exception {
        try (Admin admin = NodeTasks.admin(node)) {
            admin.createTopics(List.of(
                            topic(RecordTasks.PLAIN, Map.of()),
                            topic(RecordTasks.COMPACTED, Map.of("cleanup.policy", "compact")),
                            topic(RecordTasks.TRANSACTIONAL, Map.of()),
                            topic(RecordTasks.SHARED, Map.of())))
                    .all()
                    .get();
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.GROUP, "soak-share"),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    private static NewTopic topic(String name, Map<String, String> settings) {
        Map<String, String> all = new LinkedHashMap<>(SHORT);
        all.putAll(settings);
        if (all.containsKey("cleanup.policy")) {
            all.remove("retention.bytes");
        }
        return new NewTopic(name, 2, (short) 1).configs(all);
    }

    /** The footprint of the idle node, once it has stopped shrinking. */
    private static Footprint settled(GregorProcess node) {
        AtomicReference<Footprint> last = new AtomicReference<>(Footprint.of(node));
        await().atMost(LIMIT_TO_SETTLE).pollInterval(Duration.ofSeconds(3)).until(() -> {
            Footprint previous = last.getAndSet(Footprint.of(node));
            Footprint now = last.get();
            return now.openFiles() >= previous.openFiles() && now.beans() >= previous.beans();
        });
        return last.get();
    }

    private static void print(String part, GregorProcess node) {
        System.out.println(part + ": " + Footprint.of(node));
    }
}
