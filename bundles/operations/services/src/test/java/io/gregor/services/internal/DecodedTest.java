package io.gregor.services.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class DecodedTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(Uuid.randomUuid(), 0, "t");

    @Test
    void skipsAbortedRecordsAndMarkers() {
        FetchResponseData.PartitionData data = data(
                        transactional(0),
                        marker(1, ControlRecordType.ABORT),
                        transactional(2),
                        marker(3, ControlRecordType.COMMIT))
                .setAbortedTransactions(List.of(new FetchResponseData.AbortedTransaction().setProducerId(7)));

        Decoded decoded = Decoded.of(PARTITION, data, 0);

        assertThat(decoded.records()).extracting(ConsumerRecord::offset).containsExactly(2L);
        assertThat(decoded.nextOffset()).isEqualTo(4);
    }

    @Test
    void stepsOverABatchWithoutRecords() {
        ByteBuffer empty = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        DefaultRecordBatch.writeEmptyHeader(
                empty, (byte) 2, 7, (short) 0, 0, 0, 4, 0, TimestampType.CREATE_TIME, 0, false, false);

        Decoded decoded = Decoded.of(PARTITION, data(MemoryRecords.readableRecords(empty.flip())), 0);

        assertThat(decoded.records()).isEmpty();
        assertThat(decoded.nextOffset()).isEqualTo(5);
    }

    @Test
    void decodesALargeBatchInParts() {
        SimpleRecord half = new SimpleRecord(new byte[Decoded.LIMIT_BYTES / 2]);
        var data = data(MemoryRecords.withRecords(Compression.gzip().build(), half, half, half));

        assertThat(Decoded.of(PARTITION, data, 0).nextOffset()).isEqualTo(2);
        assertThat(Decoded.of(PARTITION, data, 2).records()).hasSize(1);
    }

    @Test
    void refusesARecordAboveTheLimit() {
        var data = data(MemoryRecords.withRecords(
                Compression.gzip().build(), new SimpleRecord(new byte[Decoded.LIMIT_BYTES + 1])));

        assertThatThrownBy(() -> Decoded.of(PARTITION, data, 0))
                .hasMessageContaining(Integer.toString(Decoded.LIMIT_BYTES));
    }

    private static MemoryRecords transactional(int offset) {
        return MemoryRecords.withTransactionalRecords(
                offset, Compression.NONE, 7, (short) 0, 0, 0, new SimpleRecord(new byte[1]));
    }

    private static MemoryRecords marker(int offset, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(offset, 0, 0, 7, (short) 0, new EndTransactionMarker(type, 0));
    }

    private static FetchResponseData.PartitionData data(MemoryRecords... batches) {
        ByteBuffer all = ByteBuffer.allocate(100_000);
        Stream.of(batches).forEach(batch -> all.put(batch.buffer()));
        return new FetchResponseData.PartitionData().setRecords(MemoryRecords.readableRecords(all.flip()));
    }
}
