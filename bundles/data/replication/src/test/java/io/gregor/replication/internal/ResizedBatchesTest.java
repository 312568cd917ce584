package io.gregor.replication.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The size limit applies to what a producer has sent, and a wider one to what the filters make of it. */
class ResizedBatchesTest extends ReplicaManagerFixture {
    @ParameterizedTest
    @CsvSource({
        "900,3900,false,NONE",
        "900,3900,true,NONE",
        "900,4000,false,MESSAGE_TOO_LARGE",
        "900,4000,true,MESSAGE_TOO_LARGE",
        "1000,1100,false,MESSAGE_TOO_LARGE",
        "1000,900,false,NONE"
    })
    void batchWithinTheLimitMayGrowToFourTimesTheLimit(int sent, int filtered, boolean hasGaps, Errors expected) {
        broker.configure(ALONE, Map.of("max.message.bytes", "1000"));

        assertThat(write(sent, batch(Compression.NONE, 0, new byte[filtered]), hasGaps).error)
                .isEqualTo(expected);
        assertThat(broker.log(ALONE).logEndOffset()).isEqualTo(expected == Errors.NONE ? 1 : 0);
    }

    @Test
    void sequencesAreCheckedAndARetrySucceedsHoweverItGrows() {
        broker.configure(ALONE, Map.of("max.message.bytes", "1000"));
        write(900, batch(Compression.NONE, 0, new byte[2000]), false);

        assertThat(write(900, batch(Compression.NONE, 0, new byte[9000]), false).baseOffset)
                .isZero();
        assertThat(write(900, batch(Compression.NONE, 5, new byte[2000]), false).error)
                .isNotEqualTo(Errors.NONE);
        assertThat(broker.log(ALONE).logEndOffset()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"3900,NONE", "4000,MESSAGE_TOO_LARGE"})
    void limitAppliesInTheCodecOfTheTopic(int filtered, Errors expected) {
        broker.configure(ALONE, Map.of("max.message.bytes", "1000", "compression.type", "uncompressed"));

        assertThat(write(900, batch(Compression.gzip().build(), 0, new byte[filtered]), false).error)
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void batchThatOutgrowsASegmentIsCompressed(boolean hasGaps) {
        broker.configure(ALONE, Map.of("segment.bytes", "1048576"));
        byte[] value = new byte[1_100_000];

        assertThat(write(1_000_000, batch(Compression.NONE, 0, value), hasGaps).error)
                .isEqualTo(Errors.NONE);
        assertThat(broker.log(ALONE).activeSegment().log().firstBatch().compressionType())
                .isEqualTo(CompressionType.GZIP);

        new Random(1).nextBytes(value);
        assertThat(write(1_000_000, batch(Compression.NONE, 1, value), hasGaps).error)
                .isEqualTo(Errors.MESSAGE_TOO_LARGE);
    }

    private static MemoryRecords batch(Compression codec, int sequence, byte[] value) {
        return MemoryRecords.withIdempotentRecords(codec, 1, (short) 0, sequence, new SimpleRecord(value));
    }

    private PartitionResponse write(int sentValueBytes, MemoryRecords filtered, boolean hasGaps) {
        PartitionRecords one = new PartitionRecords(ALONE, batch(Compression.NONE, 0, new byte[sentValueBytes]))
                .filtered(filtered, null);
        return broker.produceLater(ONE, 0, List.of(hasGaps ? one.withGaps() : one))
                .join()
                .get(0);
    }
}
