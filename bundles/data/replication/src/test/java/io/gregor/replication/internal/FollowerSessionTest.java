package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FollowerSessionTest extends LeaderFixture {
    private static final long UNTIL_NEXT_SCAN_MS = 100;

    private SessionReader two;
    private SessionReader three;

    @BeforeEach
    void openSessions() {
        two = new SessionReader(broker, 2, FIRST, SECOND);
        three = new SessionReader(broker, 3, FIRST, SECOND);
    }

    private void replicateOneRecord() {
        append("a");
        two.at(FIRST, 1).fetch();
        three.at(FIRST, 1).fetch();
        two.fetch();
    }

    @Test
    void idlePartitionsAreNotReadButCounted() {
        broker.clock.skip(5_000);

        assertThat(two.fetch()).isEmpty();
        assertThat(broker.replicas
                        .topicStats()
                        .topicStats("led")
                        .totalFetchRequestRate()
                        .count())
                .isEqualTo(4);
    }

    @Test
    void appendCompletesTheFetchWithThatPartitionOnly() {
        var read = two.fetch(LONG_WAIT_MS);
        assertThat(read).isNotDone();

        append("a");

        assertThat(completed(read)).containsOnlyKeys(FIRST);
        assertThat(values(read.join().get(FIRST))).containsExactly("a");
    }

    // KAFKA-9952
    @Test
    void highWatermarkDoesNotEndAFollowersWaitButIsInItsResponse() {
        var produced = appendForAll("a");
        var read = two.at(FIRST, 1).fetch(LONG_WAIT_MS);
        var withoutSession = fetch(follower(2, LONG_WAIT_MS), from(FIRST, 1));

        three.at(FIRST, 1).fetch();

        assertThat(produced).isCompletedWithValue(Errors.NONE);
        assertThat(read).isNotDone();
        assertThat(withoutSession).isNotDone();
        broker.produce(ONE, SECOND, records("x"));
        assertThat(completed(read).get(FIRST).highWatermark).isEqualTo(1);
    }

    // KAFKA-7152
    @Test
    void followersOfAnIdlePartitionStayInTheIsr() {
        broker.clock.skip(2L * MAX_LAG_MS);

        broker.replicas.checkFollowers();

        assertThat(proposals()).isEmpty();
    }

    @Test
    void skippedFetchCountsAsCaughtUp() {
        broker.clock.skip(2L * MAX_LAG_MS);
        assertThat(two.fetch()).isEmpty();
        append("a");

        broker.replicas.checkFollowers();

        assertThat(proposals()).containsExactly(Set.of(1, 2));
    }

    @Test
    void followerThatKeepsFetchingWithoutProgressLeavesTheIsr() {
        append("a");
        broker.clock.skip(2L * MAX_LAG_MS);
        two.at(FIRST, 1).fetch();
        three.fetch();

        broker.replicas.checkFollowers();

        assertThat(proposals()).containsExactly(Set.of(1, 2));
    }

    @Test
    void idleFollowerThatWasRemovedJoinsAgain() {
        setIsr(1, 3);
        broker.clock.skip(UNTIL_NEXT_SCAN_MS);

        two.fetch();

        assertThat(proposals()).containsExactly(Set.of(1, 2, 3));
    }

    @Test
    void logStartOffsetAfterRetentionIsSent() {
        replicateOneRecord();
        assertThat(two.fetch()).isEmpty();
        broker.log(FIRST).maybeIncrementLogStartOffset(1, LogStartOffsetIncrementReason.SegmentDeletion);
        broker.clock.skip(UNTIL_NEXT_SCAN_MS);

        assertThat(two.fetch().get(FIRST).logStartOffset).isEqualTo(1);
    }

    @Test
    void lateFetchOfAnotherConnectionIsCorrected() {
        replicateOneRecord();
        follow(2, 0);
        broker.clock.skip(UNTIL_NEXT_SCAN_MS);

        two.fetch();

        assertThat(known(2).logEndOffset()).isEqualTo(1);
    }

    @Test
    void lostLeadershipCompletesTheFetch() {
        var read = two.fetch(LONG_WAIT_MS);

        broker.apply(change(FIRST).setLeader(3));

        assertThat(completed(read).get(FIRST).error).isEqualTo(Errors.FENCED_LEADER_EPOCH);
    }

    @Test
    void electionEndsTheWaitsOfFollowersForAMoment() {
        broker.apply(change(SECOND).setLeader(3));
        var read = two.forget(SECOND).fetch(LONG_WAIT_MS);
        var consumed = broker.fetchLater(LONG_WAIT_MS, 1, from(FIRST, 0));
        assertThat(read).isNotDone();

        broker.apply(change(SECOND).setLeader(1));
        broker.clock.skip(-60_000); // a slow test stays within the moment

        assertThat(read).isCompleted();
        assertThat(two.fetch(LONG_WAIT_MS)).succeedsWithin(Duration.ofSeconds(30));
        assertThat(consumed).isNotDone();
    }

    // KAFKA-13111
    @Test
    void unknownTopicIdFailsOnlyItsPartitionUntilTheTopicIsKnown() {
        TopicIdPartition created = new TopicIdPartition(Uuid.randomUuid(), 0, "created");
        TopicIdPartition unknown = new TopicIdPartition(created.topicId(), 0, null);
        append("a");

        var read = two.at(unknown, 0).fetch();

        assertThat(read.get(unknown).error).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        assertThat(values(read.get(FIRST))).containsExactly("a");
        broker.apply(topic(created), partition(created, List.of(1, 2), List.of(1, 2)));
        assertThat(two.fetch().get(created).error).isEqualTo(Errors.NONE);
    }

    @Test
    void fullResponsesStarveNoPartition() {
        two.maxBytes = 1;
        append("a");
        append("b");
        two.fetch();
        broker.produce(ONE, SECOND, records("x"));
        assertThat(values(two.at(FIRST, 1).fetch().get(SECOND))).isEmpty();
        append("c");

        assertThat(values(two.at(FIRST, 2).fetch().get(SECOND))).containsExactly("x");
    }

    @Test
    void newSessionOfAFollowerDropsTheCopyOfItsOldOne() {
        new SessionReader(broker, 2, FIRST);

        assertThat(three.fetch()).isEmpty();
        assertThat(two.fetch()).as("a rebuilt copy reads all partitions").containsOnlyKeys(FIRST, SECOND);
    }

    @Test
    void droppedCopyOfASessionIsRebuilt() {
        broker.clock.skip(60_000);
        broker.replicas.checkFollowers();

        assertThat(two.fetch()).containsOnlyKeys(FIRST, SECOND);
    }

    @Test
    void followerGetsEachRecordOnceWhileAnotherThreadAppendsAndRolls() throws Exception {
        List<String> written = IntStream.range(0, 500)
                .mapToObj(i -> (i + " ").repeat(i % 7 == 0 ? 2_000 : 1))
                .toList();
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < written.size(); i++) {
                if (i % 100 == 50) {
                    broker.fillSegment(FIRST, written.get(i));
                } else {
                    append(written.get(i));
                }
            }
        });

        List<String> read = new ArrayList<>();
        while (read.size() < written.size()) {
            read.addAll(values(two.at(FIRST, read.size())
                    .fetch(LONG_WAIT_MS)
                    .get(60, TimeUnit.SECONDS)
                    .get(FIRST)));
        }

        writer.join();
        assertThat(read).isEqualTo(written);
    }
}
