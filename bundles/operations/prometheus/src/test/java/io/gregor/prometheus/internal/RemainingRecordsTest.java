package io.gregor.prometheus.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fake;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ScheduledFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.util.Scheduler;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.ProducerStateManagerConfig;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemainingRecordsTest {
    private static final int DAY_MS = 86_400_000;
    private static final SimpleRecord RECORD = new SimpleRecord(new byte[1]);

    @TempDir
    Path directory;

    /** Each word is a batch. In it, r is a record and _ a gap. T is a transaction's record, C commits, and A aborts. */
    @ParameterizedTest
    @CsvSource({
        "r___, 1, true",
        "r___, 0, false",
        "r_r_, 1, false",
        "_r__, 1, false",
        "r___ r, 1, false",
        "T C T A T A, 1, true",
        "T A T C, 0, false",
        "r T, 1, false"
    })
    void onlyARecordThatAConsumerWouldGetCounts(String batches, long offset, boolean isEmpty) throws IOException {
        try (UnifiedLog log = open()) {
            int sequence = 0;
            for (String batch : batches.split(" ", -1)) {
                MemoryRecords records = batch(batch, log.logEndOffset(), sequence);
                records.batches().forEach(one -> one.setPartitionLeaderEpoch(0));
                log.appendAsFollower(records, 0);
                log.updateHighWatermark(log.logEndOffset());
                sequence += batch.equals("T") ? 1 : 0;
            }

            assertThat(RemainingRecords.areNoneFrom(log, offset)).isEqualTo(isEmpty);
        }
    }

    private static MemoryRecords batch(String word, long base, int sequence) {
        return switch (word) {
            case "T" ->
                MemoryRecords.withTransactionalRecords(base, Compression.NONE, 7, (short) 0, sequence, 0, RECORD);
            case "C" -> marker(base, ControlRecordType.COMMIT);
            case "A" -> marker(base, ControlRecordType.ABORT);
            default -> gapped(word, base);
        };
    }

    private static MemoryRecords marker(long offset, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(offset, 0, 0, 7, (short) 0, new EndTransactionMarker(type, 0));
    }

    private static MemoryRecords gapped(String word, long base) {
        try (MemoryRecordsBuilder builder =
                MemoryRecords.builder(ByteBuffer.allocate(1_024), Compression.NONE, TimestampType.CREATE_TIME, base)) {
            for (int i = 0; i < word.length(); i++) {
                if (word.charAt(i) == 'r') {
                    builder.appendWithOffset(base + i, RECORD);
                }
            }
            builder.overrideLastOffset(base + word.length() - 1);
            return builder.build();
        }
    }

    private UnifiedLog open() throws IOException {
        return UnifiedLog.create(
                Files.createDirectory(directory.resolve("orders-0")).toFile(),
                new LogConfig(new Properties()),
                0,
                0,
                Fake.of(
                        Scheduler.class,
                        (proxy, method, arguments) -> Fake.of(ScheduledFuture.class, (future, called, with) -> true)),
                new BrokerTopicStats(),
                Time.SYSTEM,
                DAY_MS,
                new ProducerStateManagerConfig(DAY_MS, false),
                DAY_MS,
                new LogDirFailureChannel(1),
                true,
                Optional.empty());
    }
}
