package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.TestRecords.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.replication.Replicas.PartitionRecords;
import io.gregor.replication.internal.partition.FollowerLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.storage.internals.checkpoint.LeaderEpochCheckpointFile;
import org.junit.jupiter.api.Test;

/** The partitions of the fixture begin in leader epoch 5. */
class EpochCheckpointTest extends ReplicaManagerFixture {
    @Test
    void epochOfAnIdlePartitionIsKnownButNotWritten() {
        broker.produce(ONE, ALONE, records("a"));
        broker.clock.skip(60_000);

        broker.apply(change(ALONE).setLeader(1));

        assertThat(broker.log(ALONE).latestEpoch()).contains(6);
        assertThat(broker.log(ALONE).endOffsetForEpoch(5)).contains(new OffsetAndEpoch(1, 5));
        assertThat(file(ALONE)).hasContent("0\n1\n5 0");
    }

    @Test
    void firstRecordOfAnEpochWritesIt() {
        broker.produce(ONE, ALONE, records("a"));
        broker.clock.skip(60_000);
        broker.apply(change(ALONE).setLeader(1));
        broker.apply(change(ALONE).setLeader(1));

        broker.produce(ONE, ALONE, records("b"));

        assertThat(file(ALONE)).hasContent("0\n2\n5 0\n7 1");
    }

    @Test
    void laterRecordsDoNotWriteTheFile() throws IOException {
        broker.produce(ONE, ALONE, records("a"));
        Path first = Files.createLink(home.resolve("first"), file(ALONE));

        broker.produce(ONE, ALONE, records("b"));

        assertThat(Files.isSameFile(first, file(ALONE))).isTrue();
    }

    @Test
    void formerLeaderWritesItsEpochBeforeItCopiesARecordOfIt() {
        broker.apply(change(SHARED).setLeader(2));
        MemoryRecords ofEpoch5 = MemoryRecords.withRecords(0, Compression.NONE, 5, new SimpleRecord(new byte[1]));

        FollowerLog.grant(broker.partition(SHARED)).append(0, ofEpoch5, 0, 0);

        assertThat(file(SHARED)).hasContent("0\n1\n5 0");
    }

    @Test
    void recordIsRefusedAndTheDirectoryFailsIfItsEpochCannotBeWritten() throws IOException {
        Files.createDirectory(Path.of(file(ALONE) + ".tmp"));

        assertThat(broker.produceError(ONE, ALONE, records("a"))).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(broker.produceError(ONE, ALONE, records("a"))).isEqualTo(Errors.KAFKA_STORAGE_ERROR);

        assertThat(broker.log(ALONE).logEndOffset()).isZero();
        assertThat(broker.hasFailed(Path.of(broker.log(ALONE).parentDir()))).isTrue();
    }

    @Test
    void laterPartitionsOfARequestDoNotWaitForTheEarlierOnes() {
        Lock held = broker.partition(ALONE).writeLock();
        CompletableFuture<List<PartitionResponse>> responses;
        held.lock();
        try {
            responses = CompletableFuture.supplyAsync(this::produceToBoth);

            await().untilAsserted(() -> assertThat(file(SHARED)).hasContent("0\n1\n5 0"));
            assertThat(broker.log(SHARED).logEndOffset()).isZero();
        } finally {
            held.unlock();
        }

        assertThat(responses.join()).extracting(one -> one.error).containsExactly(Errors.NONE, Errors.NONE);
    }

    @Test
    void recordIsRefusedIfAnotherThreadCouldNotWriteItsEpoch() throws IOException {
        Files.createDirectory(Path.of(file(SHARED) + ".tmp"));

        assertThat(produceToBoth().get(1).error).isEqualTo(Errors.KAFKA_STORAGE_ERROR);

        assertThat(broker.log(SHARED).logEndOffset()).isZero();
    }

    private List<PartitionResponse> produceToBoth() {
        return broker.produceLater(
                        ONE,
                        100,
                        List.of(new PartitionRecords(ALONE, records("a")), new PartitionRecords(SHARED, records("b"))))
                .join();
    }

    private Path file(TopicIdPartition partition) {
        return LeaderEpochCheckpointFile.newFile(broker.log(partition).dir()).toPath();
    }
}
