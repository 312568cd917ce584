package io.gregor.replication.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.RecordValidationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A producer's sequences stay right around a batch that a record filter has refused. */
class FilterRefusalsTest extends ReplicaManagerFixture {
    private static final RecordValidationException BAD = new RecordValidationException(
            Errors.INVALID_RECORD.exception("why"), List.of(new ProduceResponse.RecordError(0, "bad")));
    private static final RecordValidationException AWAY =
            new RecordValidationException(Errors.NOT_ENOUGH_REPLICAS.exception(), List.of());

    @Test
    void refusalReachesTheProducerAndStoresNothing() {
        PartitionResponse response = write(0, BAD);

        assertThat(response.error).isEqualTo(Errors.INVALID_RECORD);
        assertThat(response.errorMessage).isEqualTo("why");
        assertThat(response.recordErrors).isEqualTo(BAD.recordErrors());
        assertThat(broker.log(ALONE).logEndOffset()).isZero();
    }

    @Test
    void retryOfAStoredBatchSucceedsWhateverTheFilterSaysNow() {
        write(0, null);
        write(1, null);

        PartitionResponse retry = write(1, BAD);

        assertThat(retry.error).isEqualTo(Errors.NONE);
        assertThat(retry.baseOffset).isEqualTo(1);
        assertThat(write(2, BAD).error).isEqualTo(Errors.INVALID_RECORD);
        assertThat(broker.log(ALONE).logEndOffset()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void laterBatchWaitsForOneThatIsRefusedAgainAndAgain(int stored) {
        IntStream.range(0, stored).forEach(sequence -> write(sequence, null));

        for (int round = 0; round < 3; round++) {
            write(stored, AWAY);
            assertThat(write(stored + 1, null).error).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        }

        assertThat(write(stored, null).baseOffset).isEqualTo(stored);
        assertThat(write(stored + 1, null).baseOffset).isEqualTo(stored + 1);
    }

    private PartitionResponse write(int sequence, RecordValidationException refusal) {
        MemoryRecords batch = TestRecords.idempotent(1, sequence, "value");
        List<PartitionResponse> responses = new ArrayList<>();
        broker.replicas.append(
                (short) -1,
                0,
                false,
                AppendOrigin.CLIENT,
                List.of(new PartitionRecords(ALONE, batch).filtered(batch, refusal)),
                TestBroker.LOCAL,
                responses::addAll);
        return responses.get(0);
    }
}
