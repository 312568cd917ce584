package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConsumerSessionTest extends LeaderFixture {
    private SessionReader consumer;

    @BeforeEach
    void openSession() {
        consumer = newConsumer();
    }

    private SessionReader newConsumer() {
        return new SessionReader(broker, FetchRequest.CONSUMER_REPLICA_ID, FIRST, SECOND);
    }

    private void commit(String value) {
        append(value);
        follow(2, broker.log(FIRST).logEndOffset());
        follow(3, broker.log(FIRST).logEndOffset());
    }

    private int watchers() {
        return broker.partition(FIRST)
                .broker()
                .purgatories()
                .highWatermarkWatchers()
                .size();
    }

    @Test
    void idlePartitionsAreNotReadButCounted() {
        assertThat(consumer.fetch()).isEmpty();
        assertThat(broker.replicas
                        .topicStats()
                        .topicStats("led")
                        .totalFetchRequestRate()
                        .count())
                .isEqualTo(4);
    }

    @Test
    void onlyTheHighWatermarkEndsTheWait() {
        var read = consumer.fetch(LONG_WAIT_MS);
        append("a");
        follow(2, 1);
        assertThat(read).isNotDone();

        follow(3, 1);

        assertThat(completed(read)).containsOnlyKeys(FIRST);
        assertThat(values(read.join().get(FIRST))).containsExactly("a");
    }

    @Test
    void waitsForItsMinimumOfBytes() {
        consumer.minBytes = 2 * records("a").sizeInBytes();
        var read = consumer.fetch(LONG_WAIT_MS);
        commit("a");
        assertThat(read).isNotDone();

        commit("b");

        assertThat(values(completed(read).get(FIRST))).containsExactly("a", "b");
    }

    @Test
    void changesThatNoLogHasReportedAreInTheNextResponse() throws IOException {
        append("a");
        broker.log(FIRST).updateHighWatermark(1);
        assertThat(values(consumer.fetch().get(FIRST))).containsExactly("a");
        consumer.at(FIRST, 1).fetch();

        broker.log(FIRST).maybeIncrementLogStartOffset(1, LogStartOffsetIncrementReason.SegmentDeletion);

        assertThat(consumer.fetch().get(FIRST).logStartOffset).isEqualTo(1);
        assertThat(consumer.at(FIRST, 0).fetch().get(FIRST).error).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
    }

    @Test
    void recordsOfAWithheldResponseComeAgain() {
        commit("a");
        consumer.fetch();

        assertThat(values(consumer.fetch().get(FIRST))).containsExactly("a");
    }

    @Test
    void partitionOfAWithheldResponseKeepsItsTurn() throws IOException {
        consumer.maxBytes = 1;
        commit("a");
        broker.produce(ONE, SECOND, records("x"));
        broker.log(SECOND).updateHighWatermark(1);

        consumer.fetchWithheld();

        assertThat(values(consumer.fetch().get(FIRST))).containsExactly("a");
        assertThat(values(consumer.fetch().get(SECOND))).containsExactly("x");
        assertThat(watchers()).isEqualTo(2);
    }

    @Test
    void offsetsOfAWithheldResponseComeAgain() {
        commit("a");
        consumer.at(FIRST, 1).fetch();
        broker.log(FIRST).maybeIncrementLogStartOffset(1, LogStartOffsetIncrementReason.SegmentDeletion);

        consumer.fetchWithheld();

        assertThat(consumer.fetch().get(FIRST).logStartOffset).isEqualTo(1);
    }

    @Test
    void allPartitionsAreReadNowAndThen() {
        broker.clock.skip(5_000);

        assertThat(consumer.fetch()).containsOnlyKeys(FIRST, SECOND);
    }

    @Test
    void forgottenPartitionIsSilentUntilItIsNamedAgain() {
        commit("a");

        assertThat(consumer.forget(FIRST).fetch()).isEmpty();
        assertThat(watchers()).isOne();
        assertThat(consumer.at(FIRST, 0).fetch()).containsOnlyKeys(FIRST);
    }

    @Test
    void lostLeadershipEndsTheWait() {
        var read = consumer.fetch(LONG_WAIT_MS);

        broker.apply(change(FIRST).setLeader(3));

        assertThat(completed(read).get(FIRST).error).isEqualTo(Errors.FENCED_LEADER_EPOCH);
    }

    @Test
    void topicThatIsMadeAgainIsNotTakenForTheOldOne() {
        TopicIdPartition again = new TopicIdPartition(Uuid.randomUuid(), FIRST.topicPartition());
        consumer.forget(SECOND).fetch();
        broker.apply(noTopic(FIRST));
        consumer.fetch();
        assertThat(consumer.fullReads).isOne();

        broker.apply(topic(again), partition(again, List.of(1), List.of(1)));
        broker.produce(ONE, again, records("new"));

        assertThat(consumer.fetch().get(FIRST).error).isEqualTo(Errors.INCONSISTENT_TOPIC_ID);
    }

    @Test
    void guardedTopicIsLeftToTheFullReadAlsoWhileIdle() {
        consumer.arePlain = topics -> !topics.contains("led");
        consumer.fetch();
        assertThat(consumer.fullReads).isOne();

        consumer.arePlain = topics -> true;

        assertThat(consumer.fetch()).containsOnlyKeys(FIRST, SECOND);
    }

    @Test
    void unknownPartitionsAreNotWatched() {
        consumer.at(new TopicIdPartition(Uuid.randomUuid(), 0, null), 0).fetch();

        assertThat(consumer.fullReads).isOne();
        assertThat(watchers()).isZero();
    }

    @Test
    void abandonedSessionsAreBoundedAndDropped() {
        consumer.arePlain = topics -> {
            throw new IllegalStateException("a broken authorizer");
        };
        assertThatThrownBy(consumer::fetch).hasMessage("a broken authorizer");
        for (int i = 0; i < 1_100; i++) {
            newConsumer().close();
        }
        assertThat(watchers()).isEqualTo(2 * 1_000);

        broker.clock.skip(60_000);
        broker.replicas.checkFollowers();

        assertThat(watchers()).isZero();
    }

    @Test
    void positionOfAnEarlierLeaderEpochIsNotUsed() throws IOException {
        commit("a long record that an unclean election cuts");
        broker.fetch(TestBroker.from(FIRST, 1));
        broker.apply(change(FIRST).setLeader(3));
        broker.log(FIRST).truncateTo(0);
        broker.apply(change(FIRST).setLeader(1).setIsr(List.of(1)));

        append("x");
        append("y");

        assertThat(values(broker.fetch(TestBroker.from(FIRST, 1)))).containsExactly("y");
    }

    @Test
    void consumersGetEachRecordOnceWhileAnotherThreadAppendsAndRolls() throws Exception {
        setIsr(1);
        List<String> written = IntStream.range(0, 2_000)
                .mapToObj(i -> (i + " ").repeat(1 + i % 7))
                .toList();
        List<CompletableFuture<List<String>>> readers = Stream.of(consumer, newConsumer())
                .map(one -> CompletableFuture.supplyAsync(
                        () -> read(one, written.size()), task -> new Thread(task).start()))
                .toList();

        for (int i = 0; i < written.size(); i++) {
            if (i % 400 == 50) {
                broker.fillSegment(FIRST, written.get(i));
            } else {
                append(written.get(i));
            }
        }

        for (var reader : readers) {
            assertThat(reader.get(60, TimeUnit.SECONDS)).isEqualTo(written);
        }
    }

    private static List<String> read(SessionReader reader, int count) {
        List<String> read = new ArrayList<>();
        while (read.size() < count) {
            read.addAll(values(
                    reader.at(FIRST, read.size()).fetch(LONG_WAIT_MS).join().get(FIRST)));
        }
        return read;
    }
}
