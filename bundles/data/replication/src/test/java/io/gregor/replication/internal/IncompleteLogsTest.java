package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.storage.IncompleteReplicas.Replica;
import io.gregor.shared.recovery.IncompleteReplicasFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 has lost the log of ORDERS, and the controller has elected it. */
class IncompleteLogsTest {
    private static final short ONE = 1;
    private static final TopicIdPartition ORDERS = new TopicIdPartition(Uuid.randomUuid(), 0, "orders");
    private static final List<Uuid> LOST = List.of(DirectoryId.LOST, DirectoryId.UNASSIGNED);

    @TempDir
    Path home;

    private Path directory;
    private TestBroker broker;

    @BeforeEach
    void start() throws Exception {
        directory = TestLogs.directory(home.resolve("logs0")).toPath();
        IncompleteReplicasFile.read(directory).update(List.of(new Replica(ORDERS, 1_000)), List.of());
        broker = new TestBroker(home, 1, topic(ORDERS), partition(ORDERS, List.of(1, 2), List.of(1)));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private Collection<Replica> stored() {
        return IncompleteReplicasFile.read(directory).all();
    }

    private void awaitReports(Uuid... directories) {
        List<Uuid> sent = new ArrayList<>();
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            sent.addAll(AssignmentResponses.confirmAll(broker));
            assertThat(sent).containsExactly(directories);
        });
    }

    private void electNobody() {
        awaitReports(DirectoryId.LOST);
        broker.apply(change(ORDERS).setDirectories(LOST).setIsr(List.of()).setLeader(-1));
    }

    private void electTheOther() {
        electNobody();
        broker.apply(change(ORDERS).setIsr(List.of(2)).setLeader(2));
    }

    private void assertServesNobody() {
        assertThat(broker.produceError(ONE, ORDERS, records("a"))).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(broker.follow(2, 11, ORDERS, 0).error).isNotEqualTo(Errors.NONE);
        assertThat(broker.replicas.log(ORDERS.topicPartition())).isEmpty();
    }

    @Test
    void refusesItsElectionAndReportsItsDirectoryAsLost() {
        assertServesNobody();
        assertThat(broker.fetch(from(ORDERS, 0)).error).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        awaitReports(DirectoryId.LOST);
    }

    @Test
    void makesNoLogWhileThereIsNoLeaderToCopyFrom() {
        electNobody();

        assertServesNobody();
        assertThat(directory.resolve("orders-0")).doesNotExist();
        assertThat(broker.replicas.lostRecords().waiting()).containsExactly(new Replica(ORDERS, 1_000));
    }

    @Test
    void copiesFromAnotherLeaderAndIsElectableOnlyInTheIsr() {
        electTheOther();
        assertThat(broker.replicas.fetchers().status(ORDERS.topicPartition())).isPresent();
        assertThat(stored()).containsExactly(new Replica(ORDERS, Replica.COPYING));

        broker.apply(change(ORDERS).setIsr(List.of(2, 1)));

        assertThat(stored()).isEmpty();
        Uuid own = broker.directoryId(directory.toString());
        awaitReports(own, own);
    }

    @Test
    void refusesAnElectionWhileItCopies() {
        electTheOther();

        broker.apply(change(ORDERS).setIsr(List.of(1)).setLeader(1));

        assertServesNobody();
        assertThat(stored()).hasSize(1);
    }

    @Test
    void leadsAfterTheOperatorHasAcceptedTheLoss() {
        electNobody();

        broker.replicas.lostRecords().accept(List.of(ORDERS), "operator");

        Uuid own = broker.directoryId(directory.toString());
        awaitReports(own, own);
        broker.apply(change(ORDERS).setIsr(List.of(1)).setLeader(1));
        assertThat(broker.produceError(ONE, ORDERS, records("a"))).isEqualTo(Errors.NONE);
        assertThat(stored()).isEmpty();
    }

    /** The shell interrupts a command that takes too long. */
    @Test
    void anInterruptOfTheCommandReachesNoFile() {
        electNobody();
        Thread.currentThread().interrupt();

        broker.replicas.lostRecords().accept(List.of(ORDERS), "operator");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(broker.replicas.lostRecords().waiting()).isEmpty();
        assertThat(broker.hasFailed(directory)).isFalse();
    }

    @Test
    void noLossIsAcceptedOnceAnotherReplicaLeads() {
        electTheOther();

        broker.replicas.lostRecords().accept(List.of(ORDERS), "operator");

        assertThat(stored()).hasSize(1);
    }

    @Test
    void aTopicThatIsMadeAgainStartsWhole() {
        TopicIdPartition again = new TopicIdPartition(Uuid.randomUuid(), 0, "orders");

        broker.apply(noTopic(ORDERS), topic(again), partition(again, List.of(1), List.of(1)));

        assertThat(broker.produceError(ONE, again, records("a"))).isEqualTo(Errors.NONE);
        assertThat(stored()).isEmpty();
    }

    @Test
    void isWholeWhenItsJoiningEndsAReassignmentThatRemovesTheLeader() {
        electTheOther();

        broker.apply(change(ORDERS)
                .setReplicas(List.of(1))
                .setDirectories(List.of(DirectoryId.LOST))
                .setIsr(List.of(1))
                .setLeader(-1));

        assertThat(stored()).isEmpty();
        Uuid own = broker.directoryId(directory.toString());
        awaitReports(own, own);
    }

    @Test
    void doesNotCopyWhileAnElectionCouldPutItIntoTheIsr() {
        broker.apply(change(ORDERS).setIsr(List.of(2)).setLeader(2));
        assertThat(broker.replicas.fetchers().status(ORDERS.topicPartition())).isEmpty();

        broker.apply(change(ORDERS).setIsr(List.of(1)).setLeader(1));
        broker.apply(change(ORDERS).setDirectories(LOST).setLeader(-1));

        assertThat(stored()).hasSize(1);
    }

    @Test
    void copiesAsSoonAsTheControllerKnowsOfTheLoss() {
        broker.apply(change(ORDERS).setIsr(List.of(2)).setLeader(2));

        broker.apply(change(ORDERS).setDirectories(LOST));

        assertThat(broker.replicas.fetchers().status(ORDERS.topicPartition())).isPresent();
    }
}
