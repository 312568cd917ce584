package io.gregor.replication.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas.PartitionRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Empty batches have a timestamp but no record, and must not end a search by time. */
class TimeSearchTest extends ReplicaManagerFixture {
    @ParameterizedTest
    @ValueSource(ints = {1, 200, 4096})
    void searchesAgreeWithAScanOfTheRecords(int indexIntervalBytes) throws IOException {
        broker.configure(ALONE, Map.of("index.interval.bytes", String.valueOf(indexIntervalBytes)));
        Random random = new Random(indexIntervalBytes);
        Map<Long, Long> times = new TreeMap<>();
        for (long offset = 0; offset < 100; offset++) {
            long time = offset + random.nextInt(20);
            if (offset == 0 || random.nextInt(3) == 0) {
                writeEmpty(broker, ALONE, time + random.nextInt(40));
            } else {
                write(broker, ALONE, time);
                times.put(offset, time);
            }
            if (offset % 15 == 3) {
                broker.log(ALONE).roll();
            }
            assertThat(search(ListOffsetsRequest.MAX_TIMESTAMP))
                    .isEqualTo(times.isEmpty() ? -1 : scan(times, Collections.max(times.values())));
        }
        for (long time = 0; time < 170; time++) {
            assertThat(search(time)).isEqualTo(scan(times, time));
        }
    }

    @Test
    void emptyBatchKeepsItsTimeUnlessThatIsBeforeItsSegmentOrInTheFuture() {
        broker.configure(ALONE, Map.of("compression.type", "gzip"));
        write(broker, ALONE, 100);

        assertThat(storedTimeOfEmpty(5)).isEqualTo(100);
        assertThat(storedTimeOfEmpty(200)).isEqualTo(200);
        assertThat(storedTimeOfEmpty(Long.MAX_VALUE)).isLessThanOrEqualTo(broker.clock.milliseconds());
    }

    private long storedTimeOfEmpty(long time) {
        writeEmpty(broker, ALONE, time);
        return broker.log(ALONE).activeSegment().log().lastBatch().orElseThrow().maxTimestamp();
    }

    private static long scan(Map<Long, Long> times, long time) {
        return times.entrySet().stream()
                .filter(one -> one.getValue() >= time)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(-1L);
    }

    private long search(long time) {
        return broker.replicas
                .offsetForTimestamp(ALONE.topicPartition(), time, FetchIsolation.HIGH_WATERMARK, -1, true)
                .offset();
    }

    static void write(TestBroker broker, TopicIdPartition partition, long time) {
        assertThat(broker.produceError(ONE, partition, record(time))).isEqualTo(Errors.NONE);
    }

    static void writeEmpty(TestBroker broker, TopicIdPartition partition, long time) {
        ByteBuffer bytes = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        DefaultRecordBatch.writeEmptyHeader(
                bytes,
                RecordBatch.MAGIC_VALUE_V2,
                -1,
                (short) -1,
                -1,
                0,
                0,
                -1,
                TimestampType.CREATE_TIME,
                time,
                false,
                false);
        PartitionRecords empty = new PartitionRecords(partition, record(time))
                .filtered(MemoryRecords.readableRecords(bytes.flip()), null)
                .withGaps();
        assertThat(broker.produceLater(ONE, 0, List.of(empty)).join().get(0).error)
                .isEqualTo(Errors.NONE);
    }

    private static MemoryRecords record(long time) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(time, new byte[1]));
    }
}
