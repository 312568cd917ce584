package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.replication.internal.partition.FollowerLog;
import io.gregor.replication.internal.partition.NewLeaders;
import io.gregor.replication.internal.partition.Partition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.server.util.KafkaScheduler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The broker's one background thread is held until a test lets it run. The fixture's partitions are in epoch 5. */
class NewLeadersTest extends ReplicaManagerFixture {
    private static final String FIRST_EPOCH = "0\n1\n0 0";

    private final KafkaScheduler otherThread = new KafkaScheduler(1);
    private CompletableFuture<Void> hold;

    @BeforeEach
    void holdTheBackground() {
        hold = new CompletableFuture<>();
        var unused = broker.scheduler.scheduleOnce("hold", hold::join);
    }

    @AfterEach
    void release() throws InterruptedException {
        hold.complete(null);
        otherThread.shutdown();
    }

    @Test
    void firstRecordOfAPreparedPartitionWritesNoEpoch() throws Exception {
        TopicIdPartition created = create("new");
        runTheBackground();
        assertThat(file(created)).hasContent(FIRST_EPOCH);
        Path early = Files.createLink(home.resolve("early"), file(created));

        assertThat(broker.produceError(ONE, created, records("a"))).isEqualTo(Errors.NONE);

        assertThat(Files.isSameFile(early, file(created))).isTrue();
    }

    @Test
    void recordDoesNotWaitForItsPartitionsTurn() {
        TopicIdPartition created = create("new");

        assertThat(broker.produceError(ONE, created, records("a"))).isEqualTo(Errors.NONE);

        assertThat(file(created)).hasContent(FIRST_EPOCH);
    }

    @Test
    void electionPreparesOnlyPartitionsInUse() throws Exception {
        broker.produce(ONE, ALONE, records("a"));
        broker.clock.skip(60_000);
        copy(FOLLOWED, 0, 5);

        broker.apply(change(ALONE).setLeader(1), change(FOLLOWED).setLeader(1));
        runTheBackground();

        assertThat(file(ALONE)).hasContent("0\n1\n5 0");
        assertThat(file(FOLLOWED)).hasContent("0\n2\n5 0\n6 1");
    }

    @Test
    void restartPreparesNothing() throws Exception {
        broker.produce(ONE, ALONE, records("a"));
        runTheBackground();
        broker.close();

        broker = new TestBroker(
                home, 2, topic(ALONE), partition(ALONE, List.of(1), List.of(1)).setLeaderEpoch(7));
        runTheBackground();

        assertThat(file(ALONE)).hasContent("0\n1\n5 0");
    }

    @Test
    void deletedPartitionFailsNoDirectoryAndLeavesItsNamesakeAlone() throws Exception {
        TopicIdPartition deleted = create("deleted");
        TopicIdPartition replaced = create("replaced");
        TopicIdPartition namesake = new TopicIdPartition(Uuid.randomUuid(), replaced.topicPartition());

        broker.apply(noTopic(deleted), noTopic(replaced));
        broker.apply(topic(namesake), partition(namesake, List.of(2, 1), List.of(2, 1)));
        runTheBackground();

        assertThat(file(namesake)).isEmptyFile();
        assertThat(List.of(home.resolve("logs0"), home.resolve("logs1"))).noneMatch(broker::hasFailed);
    }

    @Test
    void partitionThatFollowsByThenIsPassedOver() throws Exception {
        broker.produce(ONE, SHARED, records("a"));
        broker.apply(change(SHARED).setLeader(1));

        broker.apply(change(SHARED).setLeader(2));
        runTheBackground();

        assertThat(file(SHARED)).hasContent("0\n1\n5 0");
    }

    @Test
    void truncatedEpochLeavesTheFileBeforeAnOlderOneTakesItsOffsets() throws Exception {
        broker.produce(ONE, SHARED, records("a"));
        broker.apply(change(SHARED).setLeader(1));
        runTheBackground();
        assertThat(file(SHARED)).hasContent("0\n2\n5 0\n6 1");
        holdTheBackground();
        broker.apply(change(SHARED).setLeader(2));

        FollowerLog.grant(broker.partition(SHARED)).truncateTo(1);
        copy(SHARED, 1, 5);

        assertThat(file(SHARED)).hasContent("0\n1\n5 0");
    }

    @Test
    void movedPartitionIsPreparedInItsNewDirectory() throws Exception {
        TopicIdPartition moved = create("moved");
        Path from = directory(moved);
        Path to = home.resolve(from.endsWith("logs0") ? "logs1" : "logs0");
        broker.replicas.moves().alter(Map.of(moved.topicPartition(), to.toString()));
        await().until(() -> {
            AssignmentResponses.confirmAll(broker);
            return directory(moved).equals(to);
        });

        runTheBackground();

        assertThat(file(moved)).hasContent(FIRST_EPOCH);
        assertThat(List.of(from, to)).noneMatch(broker::hasFailed);
    }

    @Test
    void failedWritesAreReportedAndStopNoOtherPartition() throws Exception {
        List<TopicIdPartition> failing = createMany(4);
        for (TopicIdPartition one : failing) {
            Files.createDirectory(Path.of(file(one) + ".tmp"));
        }
        TopicIdPartition healthy = create("healthy");

        runTheBackground();

        assertThat(file(healthy)).hasContent(FIRST_EPOCH);
        assertThat(broker.hasFailed(directory(failing.get(0)))).isTrue();
        assertThat(broker.produceError(ONE, failing.get(0), records("a"))).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    void hungPartitionsTakeThreeThreadsAndStopNeitherChangesNorRecords() throws Exception {
        List<TopicIdPartition> hung = createMany(5);
        List<Lock> locks =
                hung.stream().map(one -> broker.partition(one).writeLock()).toList();
        locks.forEach(Lock::lock);
        try {
            broker.scheduler.resizeThreadPool(4);
            runTheBackground();

            assertThat(broker.produceError(ONE, create("healthy"), records("a")))
                    .isEqualTo(Errors.NONE);
            runTheBackground();
        } finally {
            locks.forEach(Lock::unlock);
        }

        await().untilAsserted(() -> hung.forEach(one -> assertThat(file(one)).hasContent(FIRST_EPOCH)));
    }

    @Test
    void stopDropsPendingWork() throws Exception {
        TopicIdPartition created = create("new");

        broker.replicas.close();
        runTheBackground();

        assertThat(file(created)).isEmptyFile();
    }

    @Test
    void successorDoesTheWorkThatWasPendingAtAnUpdate() throws Exception {
        TopicIdPartition created = create("new");
        Path file = file(created);
        Partition old = broker.partition(created);
        Partition successor = new Partition(old.broker(), created.topicPartition(), created.topicId());
        successor.inherit(old.handOver());
        runTheBackground();
        assertThat(file).isEmptyFile();

        broker.replicas.partitions().put(successor);
        broker.replicas.start();
        runTheBackground();

        assertThat(file).hasContent(FIRST_EPOCH);
    }

    @Test
    void fullQueueDropsTheRest() throws Exception {
        List<TopicIdPartition> created = createMany(3);

        prepareOnAnotherThread(2, created);

        assertThat(file(created.get(1))).hasContent(FIRST_EPOCH);
        assertThat(file(created.get(2))).isEmptyFile();
    }

    @Test
    void epochIsNotWrittenWithoutTheTopicId() throws Exception {
        TopicIdPartition created = create("new");
        Path obstacle = Files.createDirectory(file(created).resolveSibling("partition.metadata.tmp"));

        prepareOnAnotherThread(1, List.of(created));

        assertThat(file(created)).isEmptyFile();
        Files.delete(obstacle);
    }

    private TopicIdPartition create(String name) {
        TopicIdPartition created = new TopicIdPartition(Uuid.randomUuid(), 0, name);
        broker.apply(topic(created), partition(created, List.of(1), List.of(1)).setLeaderEpoch(0));
        return created;
    }

    private List<TopicIdPartition> createMany(int count) {
        return IntStream.range(0, count).mapToObj(i -> create("new" + i)).toList();
    }

    private void copy(TopicIdPartition followed, long offset, int epoch) {
        MemoryRecords batch = MemoryRecords.withRecords(offset, Compression.NONE, epoch, new SimpleRecord(new byte[1]));
        FollowerLog.grant(broker.partition(followed)).append(offset, batch, 0, 0);
    }

    private void prepareOnAnotherThread(int maxWaiting, List<TopicIdPartition> elected) throws Exception {
        otherThread.startup();
        new NewLeaders(broker.replicas.partitions(), otherThread, maxWaiting)
                .resume(elected.stream().map(TopicIdPartition::topicPartition).toList());
        awaitTasks(otherThread);
    }

    private void runTheBackground() throws Exception {
        hold.complete(null);
        awaitTasks(broker.scheduler);
    }

    /** Each task schedules the next, so this waits for more rounds than a test has partitions. */
    private static void awaitTasks(KafkaScheduler scheduler) throws Exception {
        for (int round = 0; round < 10; round++) {
            scheduler.scheduleOnce("last", () -> {}).get();
        }
    }

    private Path directory(TopicIdPartition partition) {
        return Path.of(broker.log(partition).parentDir());
    }

    private Path file(TopicIdPartition partition) {
        return broker.log(partition).dir().toPath().resolve("leader-epoch-checkpoint");
    }
}
