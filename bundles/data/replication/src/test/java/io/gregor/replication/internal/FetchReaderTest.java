package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.broker;
import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.replica.ClientMetadata;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.junit.jupiter.api.Test;

class FetchReaderTest extends ReplicaManagerFixture {
    @Test
    void appendCompletesDelayedFetch() {
        CompletableFuture<List<FetchPartitionData>> waiting = broker.fetchLater(60_000, 1, from(ALONE, 0));
        assertThat(waiting).isNotDone();

        broker.produce(ONE, ALONE, records("a"));

        assertThat(waiting)
                .isCompletedWithValueMatching(all -> values(all.get(0)).equals(List.of("a")));
    }

    @Test
    void consumerWithoutALeaderEpochIsSentAwayInAControlledShutdown() {
        ClientMetadata client = new ClientMetadata.DefaultClientMetadata(
                "", "c", InetAddress.getLoopbackAddress(), KafkaPrincipal.ANONYMOUS, "PLAINTEXT");
        CompletableFuture<List<FetchPartitionData>> waiting = new CompletableFuture<>();
        broker.replicas.fetch(
                new FetchParams(-1, -1, 60_000, 1, 1_000, FetchIsolation.HIGH_WATERMARK, Optional.of(client)),
                List.of(from(SHARED, 0)),
                waiting::complete);
        broker.apply(broker(1, 11).setInControlledShutdown(true));
        assertThat(waiting).as("it still leads").isNotDone();

        broker.apply(change(SHARED).setLeader(2).setIsr(List.of(2)));

        assertThat(waiting).isCompletedWithValueMatching(all -> all.get(0).error == Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void delayedFetchIsEmptyAtTheTimeout() {
        List<FetchPartitionData> response =
                broker.fetchLater(20, 1, from(ALONE, 0)).join();

        assertThat(response).hasSize(1);
        assertThat(response.get(0).error).isEqualTo(Errors.NONE);
        assertThat(response.get(0).records.sizeInBytes()).isZero();
    }

    @Test
    void delayedFetchReturnsAvailableRecordsWhenCompletedEarly() {
        broker.produce((short) 1, ALONE, records("a"));
        CompletableFuture<List<FetchPartitionData>> waiting = new CompletableFuture<>();
        Runnable endOfWait = broker.fetchLater(60_000, 10_000, waiting, from(ALONE, 0));
        assertThat(waiting).isNotDone();

        endOfWait.run();

        assertThat(values(waiting.join().get(0))).containsExactly("a");
        endOfWait.run();
    }

    @Test
    void immediateFetchReturnsNoCompletionAction() {
        broker.produce((short) 1, ALONE, records("a"));

        assertThat(broker.fetchLater(60_000, 1, new CompletableFuture<>(), from(ALONE, 0)))
                .isNull();
    }

    @Test
    void delayedFetchCompletesWhenItsTopicIsDeleted() {
        CompletableFuture<List<FetchPartitionData>> waiting = broker.fetchLater(60_000, 1, from(ALONE, 0));

        broker.apply(noTopic(ALONE));

        assertThat(waiting).isCompletedWithValueMatching(all -> all.get(0).error == Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void requestLimitLeavesLaterPartitionsEmptyButNeverTheFirst() {
        broker.produce(ONE, ALONE, records("x".repeat(900_000)));
        broker.produce(ONE, ALONE, records("y".repeat(200_000)));
        broker.apply(change(SHARED).setIsr(List.of(1)));
        broker.produce(ONE, SHARED, records("z".repeat(200_000)));

        List<FetchPartitionData> read =
                broker.fetchLater(0, 1, from(ALONE, 0), from(SHARED, 0)).join();

        assertThat(values(read.get(0))).hasSize(1);
        assertThat(read.get(1).error).isEqualTo(Errors.NONE);
        assertThat(read.get(1).records.sizeInBytes()).isZero();
    }
}
