package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.setting;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestBroker.from;
import static io.gregor.replication.internal.TestRecords.idempotent;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas.AppendListener;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordAppenderTest extends ReplicaManagerFixture {
    @Test
    void acknowledgesAtOnceWithoutFollowers() {
        PartitionResponse response =
                broker.produce(ALL, ALONE, records("a", "b")).get(0);

        assertThat(response.error).isEqualTo(Errors.NONE);
        assertThat(response.baseOffset).isZero();
        FetchPartitionData read = broker.fetch(from(ALONE, 0));
        assertThat(values(read)).containsExactly("a", "b");
        assertThat(read.highWatermark).isEqualTo(2);
    }

    @Test
    void acknowledgesAfterTheFollowersLeftTheIsr() {
        CompletableFuture<List<PartitionResponse>> produced = broker.produceLater(ALL, 60_000, SHARED, records("a"));
        assertThat(produced).isNotDone();
        assertThat(broker.fetch(from(SHARED, 0)).records.sizeInBytes()).isZero();

        broker.apply(change(SHARED).setIsr(List.of(1)));

        assertThat(produced).isCompletedWithValueMatching(all -> all.get(0).error == Errors.NONE);
        assertThat(values(broker.fetch(from(SHARED, 0)))).containsExactly("a");
    }

    @Test
    void timesOutWhenFollowersAreTooSlow() {
        PartitionResponse response =
                broker.produceLater(ALL, 1, SHARED, records("a")).join().get(0);

        assertThat(response.error).isEqualTo(Errors.REQUEST_TIMED_OUT);
    }

    @Test
    void refusesAcksAllBelowMinInSync() {
        broker.apply(setting(SHARED, "min.insync.replicas", "2"));
        broker.replicas.log(SHARED.topicPartition()).orElseThrow().updateConfig(minInSync(2));
        broker.apply(change(SHARED).setIsr(List.of(1)));

        assertThat(broker.produceError(ALL, SHARED, records("a"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(broker.produceError(ONE, SHARED, records("a"))).isEqualTo(Errors.NONE);
        assertThat(broker.fetch(from(SHARED, 0)).highWatermark).isZero();
    }

    @Test
    void aProducersSecondBatchDoesNotOvertakeItsFirst() {
        assertThat(broker.produceError(ALL, ALONE, idempotent(9, 1, "b"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(broker.produceError(ALL, ALONE, idempotent(9, 2, "c"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        broker.produce(ALL, ALONE, idempotent(9, 0, "a"));
        broker.produce(ALL, ALONE, idempotent(9, 1, "b"));
        broker.produce(ALL, ALONE, idempotent(9, 2, "c"));

        assertThat(values(broker.fetch(from(ALONE, 0)))).containsExactly("a", "b", "c");
    }

    @Test
    void aRetriedSecondBatchStillWaitsIfTheFirstHasFailedAgain() {
        broker.produce(ONE, SHARED, idempotent(9, 1, "b"));
        broker.log(SHARED).updateConfig(minInSync(2));
        broker.apply(change(SHARED).setIsr(List.of(1)));
        assertThat(broker.produceError(ALL, SHARED, idempotent(9, 0, "a"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        assertThat(broker.produceError(ONE, SHARED, idempotent(9, 1, "b"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(broker.log(SHARED).logEndOffset()).isZero();
    }

    @Test
    void aProducerWhoseStateHasExpiredContinuesWithItsRetry() {
        for (int first : List.of(40, 42)) {
            broker.log(ALONE).removeExpiredProducers(Long.MAX_VALUE);
            broker.produce(ALL, ALONE, idempotent(9, first, "a"));
            assertThat(broker.produceError(ALL, ALONE, idempotent(9, first + 1, "b")))
                    .isNotEqualTo(Errors.NONE);

            broker.produce(ALL, ALONE, idempotent(9, first, "a"));
            broker.produce(ALL, ALONE, idempotent(9, first + 1, "b"));
        }

        assertThat(values(broker.fetch(from(ALONE, 0)))).containsExactly("a", "b", "a", "b");
    }

    @ParameterizedTest
    @CsvSource({"true, NONE", "false, NOT_ENOUGH_REPLICAS"})
    void anUnknownProducerContinuesAtOnceIfItSendsOneRequestAtATime(boolean sendsOneAtATime, Errors expected) {
        List<PartitionResponse> responses = new ArrayList<>();
        class Client implements AppendListener {
            @Override
            public boolean sendsOneRequestAtATime() {
                return sendsOneAtATime;
            }

            @Override
            public void acknowledged(List<PartitionResponse> results) {
                responses.addAll(results);
            }
        }
        List<PartitionRecords> batch = List.of(new PartitionRecords(ALONE, idempotent(9, 40, "a")));

        broker.replicas.append(ALL, 100, false, AppendOrigin.CLIENT, batch, RequestLocal.noCaching(), new Client());

        assertThat(responses).extracting(response -> response.error).containsExactly(expected);
    }

    @Test
    void theBatchesBehindARefusedOneAreRetriedWithIt() {
        broker.apply(change(SHARED).setIsr(List.of(1)));
        broker.produce(ALL, SHARED, idempotent(9, 0, "a"));
        broker.log(SHARED).updateConfig(minInSync(2));
        assertThat(broker.produceError(ALL, SHARED, idempotent(9, 1, "b", "c"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        broker.log(SHARED).updateConfig(minInSync(1));

        assertThat(broker.produceError(ALL, SHARED, idempotent(9, 3, "d"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(broker.produceError(ALL, SHARED, idempotent(9, 4, "e"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);

        broker.produce(ALL, SHARED, idempotent(9, 1, "b", "c"));
        broker.produce(ALL, SHARED, idempotent(9, 3, "d"));
        broker.produce(ALL, SHARED, idempotent(9, 4, "e"));
        assertThat(values(broker.fetch(from(SHARED, 0)))).containsExactly("a", "b", "c", "d", "e");
    }

    @Test
    void aGapIsReportedIfTheRefusedBatchIsNotRetried() {
        broker.apply(change(SHARED).setIsr(List.of(1)));
        broker.produce(ALL, SHARED, idempotent(9, 0, "a"));
        broker.log(SHARED).updateConfig(minInSync(2));
        broker.produce(ALL, SHARED, idempotent(9, 1, "b"));
        broker.log(SHARED).updateConfig(minInSync(1));

        assertThat(broker.produceError(ALL, SHARED, idempotent(9, 2, "c"))).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(broker.produceError(ALL, SHARED, idempotent(9, 2, "c")))
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    }

    @Test
    void aFollowerRefusesABatchThatEndsInItsHeader() {
        ByteBuffer cut = idempotent(9, 0, "a").buffer().limit(30).putInt(Long.BYTES, 30 - Records.LOG_OVERHEAD);

        assertThat(broker.produceError(ALL, FOLLOWED, MemoryRecords.readableRecords(cut)))
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private static LogConfig minInSync(int count) {
        return new LogConfig(Map.of("min.insync.replicas", count));
    }

    @Test
    void refusesAcksThatDoNotExist() {
        assertThat(broker.produceError((short) 2, ALONE, records("a"))).isEqualTo(Errors.INVALID_REQUIRED_ACKS);
    }

    @Test
    void produceCompletesBeforeDelayedFetches() {
        List<String> order = new ArrayList<>();
        var fetched = broker.fetchLater(60_000, 1, from(ALONE, 0)).thenRun(() -> order.add("fetch"));
        CompletableFuture<List<PartitionResponse>> done = new CompletableFuture<>();
        var produced = done.thenRun(() -> order.add("produce"));

        broker.replicas.append(
                ALL,
                1000,
                false,
                AppendOrigin.CLIENT,
                List.of(new PartitionRecords(ALONE, records("a"))),
                TestBroker.LOCAL,
                done::complete);

        assertThat(CompletableFuture.allOf(fetched, produced)).isCompleted();
        assertThat(order).containsExactly("produce", "fetch");
    }

    @Test
    void acknowledgesARepeatedBatchOnceAndRefusesAGap() {
        PartitionResponse first =
                broker.produce(ALL, ALONE, idempotent(9, 0, "a", "b")).get(0);
        PartitionResponse again =
                broker.produce(ALL, ALONE, idempotent(9, 0, "a", "b")).get(0);

        assertThat(again.error).isEqualTo(Errors.NONE);
        assertThat(again.baseOffset).isEqualTo(first.baseOffset);
        assertThat(broker.fetch(from(ALONE, 0)).highWatermark).isEqualTo(2);
        assertThat(broker.produceError(ALL, ALONE, idempotent(9, 7, "c")))
                .isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(broker.replicas.activeProducers(ALONE.topicPartition()).activeProducers())
                .singleElement()
                .matches(producer -> producer.producerId() == 9 && producer.lastSequence() == 1);
    }

    @Test
    void internalTopicsAreNotForClients() {
        TopicIdPartition internal = new TopicIdPartition(Uuid.randomUuid(), 0, "__consumer_offsets");
        broker.apply(topic(internal), partition(internal, List.of(1), List.of(1)));

        assertThat(broker.produceError(ONE, internal, records("a"))).isEqualTo(Errors.INVALID_TOPIC_EXCEPTION);
    }
}
