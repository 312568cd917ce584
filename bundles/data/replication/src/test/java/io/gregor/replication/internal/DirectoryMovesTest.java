package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.setting;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.idempotent;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.replication.LogDirMoves.Move;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AssignReplicasToDirsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryMovesTest {
    private static final short ONE = 1;
    private static final TopicIdPartition ALONE = new TopicIdPartition(Uuid.randomUuid(), 0, "alone");
    private static final TopicIdPartition TIERED = new TopicIdPartition(Uuid.randomUuid(), 0, "tiered");
    private static final TopicPartition HERE = ALONE.topicPartition();

    @TempDir
    Path home;

    private final List<Uuid> sent = new ArrayList<>();
    private TestBroker broker;
    private String from;
    private String to;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(home, 2, topic(ALONE), partition(ALONE, List.of(1), List.of(1)));
        broker.produce(ONE, ALONE, records("a", "b"));
        from = place();
        to = home.resolve(from.endsWith("0") ? "logs1" : "logs0").toString();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private String place() {
        return broker.replicas.log(HERE).orElseThrow().parentDir();
    }

    private Errors alter(TopicPartition partition, String directory) {
        return broker.replicas.moves().alter(Map.of(partition, directory)).get(partition);
    }

    @Test
    void theFutureLogIsPromotedAfterTheControllerConfirms() {
        assertThat(alter(HERE, to)).isEqualTo(Errors.NONE);
        await().until(() -> state().equals("ASSIGNING"));
        assertThat(place()).isEqualTo(from);
        broker.produce(ONE, ALONE, records("c"));

        await().until(() -> {
            confirmAll();
            return place().equals(to);
        });

        assertThat(broker.replicas.moves().moves()).isEmpty();
        broker.produce(ONE, ALONE, records("d"));
        assertThat(values(broker.fetch(from(ALONE, 0)))).containsExactly("a", "b", "c", "d");
        assertThat(broker.replicas.endOfEpoch(HERE, 5, 5).endOffset()).isEqualTo(4);
    }

    @Test
    void askingForTheServingDirectoryEndsTheMove() {
        alter(HERE, to);
        await().until(() -> state().equals("ASSIGNING"));

        assertThat(alter(HERE, from)).isEqualTo(Errors.NONE);

        assertThat(broker.replicas.moves().moves()).isEmpty();
        assertThat(new File(to, "alone-0-future")).doesNotExist();
        assertThat(values(broker.fetch(from(ALONE, 0)))).containsExactly("a", "b");
    }

    @Test
    void refusesInvalidMoves() {
        TopicPartition unknown = new TopicPartition("unknown", 0);
        TopicPartition tooLong = new TopicPartition("n".repeat(249), 0);

        assertThat(alter(HERE, "/nowhere")).isEqualTo(Errors.LOG_DIR_NOT_FOUND);
        assertThat(alter(unknown, to)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(alter(tooLong, to)).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
        broker.failDirectory(to.endsWith("0") ? 0 : 1);
        assertThat(alter(HERE, to)).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    void aFailedTargetEndsTheMoveAndTheLogServesOn() {
        alter(HERE, to);

        broker.failDirectory(to.endsWith("0") ? 0 : 1);

        assertThat(broker.replicas.moves().moves()).isEmpty();
        assertThat(broker.produceError(ONE, ALONE, records("c"))).isEqualTo(Errors.NONE);
    }

    @Test
    void aFailedSourceTakesThePartitionOffline() {
        alter(HERE, to);

        broker.failDirectory(from.endsWith("0") ? 0 : 1);

        assertThat(broker.replicas.moves().moves()).isEmpty();
        assertThat(broker.produceError(ONE, ALONE, records("c"))).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    void theControllerLearnsThatThePartitionIsStillInAFailedSource() {
        Uuid source = broker.directoryId(from);
        // while the first assignment waited for its response, the move's would wait too and be replaced
        await().until(() -> {
            confirmAll();
            return sent.contains(source);
        });
        alter(HERE, to);
        broker.sent(AssignReplicasToDirsRequest.class);
        await().until(() -> state().equals("ASSIGNING"));

        broker.failDirectory(from.endsWith("0") ? 0 : 1);

        await().untilAsserted(() -> {
            confirmAll();
            assertThat(sent).containsSubsequence(broker.directoryId(to), source);
        });
    }

    @Test
    void aDeletedPartitionTakesItsCopyAlong() {
        alter(HERE, to);

        broker.apply(noTopic(ALONE));

        assertThat(broker.replicas.moves().moves()).isEmpty();
        assertThat(new File(to, "alone-0-future")).doesNotExist();
    }

    @Test
    void aMoveContinuesInANewLeaderEpoch() {
        alter(HERE, to);
        broker.apply(change(ALONE).setLeader(1));
        broker.produce(ONE, ALONE, records("c"));

        await().until(() -> {
            confirmAll();
            return place().equals(to);
        });

        assertThat(values(broker.fetch(from(ALONE, 0)))).containsExactly("a", "b", "c");
    }

    @Test
    void aMoveThatCompletesDuringALeaderChangeDoesNotStartAgain() throws Exception {
        completeAMoveDuring(() -> broker.apply(change(ALONE).setLeader(1)));

        assertHasMovedTo(to);
    }

    @Test
    void aMoveThatCompletesWhileItIsAskedForAgainDoesNotStartAgain() throws Exception {
        completeAMoveDuring(() -> alter(HERE, to));

        assertHasMovedTo(to);
    }

    @Test
    void aMoveThatCompletesWhileItIsTakenBackGoesBack() throws Exception {
        completeAMoveDuring(() -> alter(HERE, from));

        await().until(() -> {
            confirmAll();
            return state().isEmpty();
        });
        assertHasMovedTo(from);
    }

    @Test
    void aMoveThatCompletesWhileItsTopicIsDeletedLeavesNoLog() throws Exception {
        completeAMoveDuring(() -> broker.apply(noTopic(ALONE)));

        assertThat(broker.replicas.moves().moves()).isEmpty();
        assertThat(Stream.of(from, to).flatMap(directory -> Stream.of(new File(directory).list())))
                .filteredOn(name -> name.startsWith("alone-0"))
                .allMatch(name -> name.endsWith("-delete"));
    }

    /** The work waits for the lock of the moves until the move has swapped the logs. */
    private void completeAMoveDuring(Runnable work) throws InterruptedException {
        alter(HERE, to);
        await().until(() -> state().equals("ASSIGNING"));
        Thread other = new Thread(work);
        whileMovesAreLocked(() -> {
            other.start();
            await().until(() -> other.getState() == Thread.State.BLOCKED);
            await().until(() -> {
                confirmAll();
                return state().isEmpty();
            });
        });
        other.join();
    }

    private void assertHasMovedTo(String directory) {
        assertThat(broker.replicas.moves().moves()).isEmpty();
        assertThat(broker.partition(ALONE).futureLog()).isNull();
        assertThat(place()).isEqualTo(directory);
        assertThat(values(broker.fetch(from(ALONE, 0)))).containsExactly("a", "b");
    }

    /** A request for moves is read under the lock. */
    private void whileMovesAreLocked(Runnable work) {
        broker.replicas.moves().alter(new AbstractMap<>() {
            @Override
            public Set<Entry<TopicPartition, String>> entrySet() {
                work.run();
                return Set.of();
            }
        });
    }

    @Test
    void aMetadataChangeDoesNotUndoTheAssignmentOfAMove() {
        Uuid target = broker.directoryId(to);
        alter(HERE, to);
        await().until(() -> state().equals("ASSIGNING"));

        broker.apply(change(ALONE).setDirectories(List.of(Uuid.randomUuid())));

        await().until(() -> {
            confirmAll();
            return place().equals(to);
        });
        await().during(Duration.ofMillis(200)).until(() -> {
            confirmAll();
            return sent.get(sent.size() - 1).equals(target);
        });
    }

    @Test
    void aRestartResumesTheMove() throws Exception {
        alter(HERE, to);
        await().until(() -> state().equals("ASSIGNING"));
        broker.close();

        broker = new TestBroker(home, 2, topic(ALONE), partition(ALONE, List.of(1), List.of(1)));

        assertThat(place()).isEqualTo(from);
        await().until(() -> {
            confirmAll();
            return place().equals(to);
        });
        assertThat(values(broker.fetch(from(ALONE, 0)))).containsExactly("a", "b");
    }

    @Test
    void aCopyKnowsTheProducersWhoseRecordsAreInRemoteStorage() throws Exception {
        broker.close();
        broker = new TestBroker(
                home,
                2,
                Map.of("remote.log.storage.system.enable", "true", "remote.log.manager.task.interval.ms", "20"),
                topic(TIERED),
                setting(TIERED, "remote.storage.enable", "true"),
                setting(TIERED, "local.retention.ms", "1"),
                partition(TIERED, List.of(1), List.of(1)));
        broker.produce(ONE, TIERED, idempotent(7, 0, "a"));
        broker.tier(TIERED, "b");
        String target = otherDirectory(TIERED);

        alter(TIERED.topicPartition(), target);
        await().until(() -> {
            confirmAll();
            return broker.log(TIERED).parentDir().equals(target);
        });

        assertThat(broker.log(TIERED).logStartOffset()).isZero();
        assertThat(broker.log(TIERED).localLogStartOffset()).isEqualTo(2);
        assertThat(broker.produce(ONE, TIERED, idempotent(7, 0, "a")).get(0).baseOffset)
                .isZero();
        assertThat(broker.log(TIERED).logEndOffset()).isEqualTo(2);
    }

    private String otherDirectory(TopicIdPartition partition) {
        return home.resolve(broker.log(partition).parentDir().endsWith("0") ? "logs1" : "logs0")
                .toString();
    }

    private String state() {
        List<Move> moves = broker.replicas.moves().moves();
        return moves.isEmpty() ? "" : moves.get(0).state();
    }

    private void confirmAll() {
        sent.addAll(AssignmentResponses.confirmAll(broker));
    }
}
