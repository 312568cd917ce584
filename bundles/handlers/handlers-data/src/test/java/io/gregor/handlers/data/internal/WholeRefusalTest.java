package io.gregor.handlers.data.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WholeRefusalTest {
    private final WholeRefusal wholeRefusal =
            new WholeRefusal(Fake.of(Replicas.class, (proxy, method, arguments) -> Optional.empty()), Time.SYSTEM);

    @ParameterizedTest
    @CsvSource({
        "INVALID_RECORD, NOT_ENOUGH_REPLICAS",
        "NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS",
        "NOT_LEADER_OR_FOLLOWER, NONE"
    })
    void everyRefusalThatKafkaLacksExtendsToTheOtherBatches(Errors refusal, Errors ofOther) {
        PartitionRecords second = batch(1);
        List<PartitionRecords> all = new ArrayList<>(List.of(
                batch(0),
                second.filtered(second.records(), new RecordValidationException(refusal.exception(), List.of()))));

        wholeRefusal.apply(FakeRequest.context(ApiKeys.PRODUCE, 7, "PLAINTEXT"), all);

        assertThat(all).map(WholeRefusalTest::error).containsExactly(ofOther, refusal);
    }

    private static Errors error(PartitionRecords one) {
        RecordValidationException refusal = one.refusal();
        return refusal == null ? Errors.NONE : Errors.forException(refusal.invalidException());
    }

    private static PartitionRecords batch(int partition) {
        return new PartitionRecords(
                new TopicIdPartition(Uuid.ZERO_UUID, partition, "t"),
                MemoryRecords.withIdempotentRecords(
                        0L, Compression.NONE, 9, (short) 0, 0, 0, new SimpleRecord(new byte[1])));
    }
}
