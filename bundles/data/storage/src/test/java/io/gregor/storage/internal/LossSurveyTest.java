package io.gregor.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.storage.IncompleteReplicas.Hole;
import io.gregor.internal.storage.IncompleteReplicas.Replica;
import io.gregor.shared.recovery.IncompleteReplicasFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.Test;

class LossSurveyTest extends LogsFixture {
    private static final String LAST_SEGMENT = "00000000000000000002.log";

    private List<Replica> incompleteAtStart() throws Exception {
        return incompleteAtStart(2, assigned(ORDERS, 1));
    }

    @Test
    void aWholeLogLeavesNoFile() throws Exception {
        assertThat(incompleteAtStart()).isEmpty();
        assertThat(logs.path(0).resolve(IncompleteReplicasFile.FILE_NAME)).doesNotExist();
    }

    @Test
    void aDeletedFolderIsRememberedAfterTheCheckpointsAreRewritten() throws Exception {
        Utils.delete(folder.toFile());

        assertThat(incompleteAtStart()).containsExactly(new Replica(ORDERS, 3));
        assertThat(incompleteAtStart()).containsExactly(new Replica(ORDERS, 3));
    }

    @Test
    void aDeletedSegmentIsRememberedAfterTheCheckpointsAreRewritten() throws Exception {
        Files.delete(folder.resolve(LAST_SEGMENT));

        assertThat(incompleteAtStart()).containsExactly(new Replica(ORDERS, 3, Optional.of(new Hole(2, 3))));
        assertThat(incompleteAtStart()).containsExactly(new Replica(ORDERS, 3, Optional.of(new Hole(2, 3))));
    }

    @Test
    void anEmptiedFolderIsALoss() throws Exception {
        Utils.delete(folder.toFile());
        Files.createDirectory(folder);

        assertThat(incompleteAtStart()).containsExactly(new Replica(ORDERS, 3));
    }

    @Test
    void theHighWatermarkShowsAFolderThatWasDeletedAfterACrash() throws Exception {
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 0");
        crashWith(StoredLogs.HIGH_WATERMARKS, "orders 0 2");
        Utils.delete(folder.toFile());

        assertThat(incompleteAtStart()).containsExactly(new Replica(ORDERS, 2));
    }

    @Test
    void aDamagedBatchBelowTheRecoveryPointIsALossWhenRecoveryCutsThere() throws Exception {
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 3");
        byte[] segment = Files.readAllBytes(folder.resolve(LAST_SEGMENT));
        segment[segment.length - 5] ^= 1;
        Files.write(folder.resolve(LAST_SEGMENT), segment);

        assertThat(incompleteAtStart()).containsExactly(new Replica(ORDERS, 3));
    }

    @Test
    void aFolderThatIsPutBackIsWholeAgain() throws Exception {
        Path backup = Files.move(folder, home.resolve("backup"));
        incompleteAtStart();
        Files.move(backup, folder);

        assertThat(incompleteAtStart()).isEmpty();
        assertThat(logs.path(0).resolve(IncompleteReplicasFile.FILE_NAME)).doesNotExist();
    }

    @Test
    void aFolderThatWasMovedToAnotherDirectoryIsWhole() throws Exception {
        Files.move(folder, logs.path(0).resolve("orders-0"));

        assertThat(incompleteAtStart()).isEmpty();
    }

    @Test
    void aDiskThatIsLeftOutIsALossUntilItComesBack() throws Exception {
        assertThat(incompleteAtStart(1, assigned(ORDERS, 1))).containsExactly(new Replica(ORDERS, 0));
        assertThat(incompleteAtStart()).isEmpty();
    }

    @Test
    void anUnfinishedCopyStaysIncompleteBeyondItsEarlierEnd() throws Exception {
        Replica copy = new Replica(ORDERS, Replica.COPYING);
        IncompleteReplicasFile.read(logs.path(0)).update(List.of(copy), List.of());

        assertThat(incompleteAtStart()).containsExactly(copy);
    }

    @Test
    void aFutureLogThatReplacesAMissingLogIsAnUnfinishedCopy() throws Exception {
        Files.move(folder, logs.path(0).resolve(UnifiedLog.logFutureDirName(ORDERS.topicPartition())));

        assertThat(incompleteAtStart(2, assigned(ORDERS, 0))).containsExactly(new Replica(ORDERS, Replica.COPYING));
    }

    @Test
    void aPowerLossAboveTheRecoveryPointIsNoLoss() throws Exception {
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 2");
        crashWith(StoredLogs.HIGH_WATERMARKS, "orders 0 3");
        Files.write(folder.resolve(LAST_SEGMENT), new byte[7]);

        assertThat(incompleteAtStart()).isEmpty();
    }

    @Test
    void aRecoveryPointThatDeleteRecordsHasRaisedIsNotStoredWithoutTheStartOffset() throws Exception {
        try (LogStore store = start(2, assigned(ORDERS, 1))) {
            UnifiedLog log = create(store, ORDERS, 1);
            log.appendAsLeader(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])), 0);
            log.updateHighWatermark(4);
            log.maybeIncrementLogStartOffset(4, LogStartOffsetIncrementReason.ClientRecordDeletion);

            store.manager().checkpointLogRecoveryOffsets();

            assertThat(logs.path(1).resolve(StoredLogs.RECOVERY_POINTS))
                    .content()
                    .contains("orders 0 4");
            assertThat(logs.path(1).resolve(StoredLogs.START_OFFSETS)).content().contains("orders 0 4");
        }
    }

    @Test
    void aTopicThatWasMadeAgainInheritsNoCheckpoint() throws Exception {
        crashWith(StoredLogs.START_OFFSETS, "orders 0 2");

        try (LogStore store = start(2, assigned(SUCCESSOR, 1))) {
            assertThat(store.incomplete().all()).isEmpty();
            assertThat(logs.path(1).resolve(StoredLogs.RECOVERY_POINTS))
                    .content()
                    .doesNotContain("orders");
            assertThat(logs.path(1).resolve(StoredLogs.START_OFFSETS)).content().doesNotContain("orders");
        }
    }

    @Test
    void aCrashBetweenADeletionAndItsCheckpointIsNoLossOfTheSuccessor() throws Exception {
        Files.move(folder, logs.path(1).resolve(UnifiedLog.logDeleteDirName(ORDERS.topicPartition())));

        assertThat(incompleteAtStart(2, assigned(SUCCESSOR, 1))).isEmpty();
    }

    @Test
    void theLossOfADeletedTopicIsForgotten() throws Exception {
        Utils.delete(folder.toFile());
        incompleteAtStart();

        assertThat(incompleteAtStart(2, assigned(SUCCESSOR, 1))).isEmpty();
    }

    @Test
    void aLogThatMayBeInAFailedDirectoryIsNoLoss() throws Exception {
        Uuid failed = logs.ids().remove(logs.path(1).toString());

        assertThat(incompleteAtStart(2, assigned(ORDERS, failed))).isEmpty();
    }

    @Test
    void aDamagedListIsNotTakenForAnEmptyOne() throws Exception {
        Files.writeString(logs.path(0).resolve(IncompleteReplicasFile.FILE_NAME), "0\n1\norders");

        assertThatThrownBy(() -> logs.open(2, Map.of()))
                .hasMessageContainingAll("file is damaged", IncompleteReplicasFile.FILE_NAME, "can lead");
    }

    @Test
    void aDirectoryThatHasKeptOnlyItsIdIsALossAlsoAfterAStartThatLoadedNothing() throws Exception {
        for (File file : logs.path(1).toFile().listFiles((parent, name) -> !name.equals("meta.properties"))) {
            Utils.delete(file);
        }
        logs.open(2, Map.of()).close();

        assertThat(incompleteAtStart()).containsExactly(new Replica(ORDERS, 0));
    }

    @Test
    void theFirstLogOfADirectoryThatACrashHasPreventedIsNoLoss() throws Exception {
        assertThat(incompleteAtStart(2, assigned(SUCCESSOR, 0))).isEmpty();
    }
}
