package io.gregor.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The segments begin at 0, 1, 2 and 5. The third has three batches. */
class DamageBeforeRecoveryTest extends LogsFixture {
    private static final int IN_THE_OFFSET = 7;
    private static final int IN_THE_LENGTH = 8;
    private static final int IN_THE_CHECKSUM = 18;
    private static final int IN_THE_VALUE = 100;

    private Path third;
    private int batchBytes;

    @BeforeEach
    void appendMore() throws Exception {
        try (LogStore store = start(2, assigned(ORDERS, 1))) {
            UnifiedLog log = create(store, ORDERS, 1);
            batchBytes = log.activeSegment().size();
            for (int i = 0; i < 2; i++) {
                log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[100])), 0);
            }
            append(log, 1);
        }
        third = LogFileUtils.logFile(folder.toFile(), 2).toPath();
    }

    private void damageOffset3(int where) throws IOException {
        byte[] segment = Files.readAllBytes(third);
        segment[batchBytes + where] ^= 64;
        Files.write(third, segment);
    }

    @ParameterizedTest
    @ValueSource(ints = {IN_THE_LENGTH, IN_THE_CHECKSUM, IN_THE_VALUE})
    void whatRecoveryCutsBelowTheRecoveryPointIsKept(int where) throws Exception {
        damageOffset3(where);
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 4");

        assertThat(incompleteAtStart(2, assigned(ORDERS, 1))).hasSize(1);

        assertThat(bytes(folder)).isEqualTo(3L * batchBytes);
        assertThat(strayBytes(1)).isEqualTo(3L * batchBytes);
    }

    /** No checksum covers the offset of a batch. */
    @Test
    void aSegmentThatRecoveryEmptiesForAnOffsetOutOfOrderIsKept() throws Exception {
        try (LogStore store = start(2, assigned(ORDERS, 1))) {
            UnifiedLog log = store.manager().getLog(ORDERS.topicPartition()).orElseThrow();
            for (int i = 0; i < 3; i++) {
                log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[5000])), 0);
            }
        }
        Path last = LogFileUtils.logFile(folder.toFile(), 5).toPath();
        byte[] segment = Files.readAllBytes(last);
        segment[batchBytes + (segment.length - batchBytes) / 3 + IN_THE_OFFSET] ^= 64;
        Files.write(last, segment);
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 6");

        assertThat(incompleteAtStart(2, assigned(ORDERS, 1))).hasSize(1);

        assertThat(last).isEmptyFile();
        assertThat(strayBytes(1)).isEqualTo(segment.length);
    }

    @Test
    void whatTheRebuildingOfADeletedIndexCutsIsKept() throws Exception {
        damageOffset3(IN_THE_VALUE);
        Files.delete(LogFileUtils.offsetIndexFile(folder.toFile(), 2).toPath());

        start(2, assigned(ORDERS, 1)).close();

        assertThat(bytes(folder)).isEqualTo(4L * batchBytes);
        assertThat(strayBytes(1)).isEqualTo(2L * batchBytes);
    }

    @Test
    void whatAPowerFailureHasTornAboveTheRecoveryPointIsNotKept() throws Exception {
        damageOffset3(IN_THE_VALUE);
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 3");

        assertThat(incompleteAtStart(2, assigned(ORDERS, 1))).isEmpty();

        assertThat(strayBytes(1)).isZero();
    }
}
