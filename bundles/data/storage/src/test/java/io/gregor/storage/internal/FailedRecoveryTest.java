package io.gregor.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A folder in the place of a file makes a write of the recovery fail, as a full disk does. */
class FailedRecoveryTest extends LogsFixture {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "00000000000000000001.snapshot",
                "00000000000000000002.snapshot",
                "00000000000000000003.snapshot",
            })
    void aWriteThatFailsTakesTheDirectoryOfflineAndCutsNothing(String file) throws Exception {
        long before = bytes(folder);
        crashWith(StoredLogs.RECOVERY_POINTS, "orders 0 0");
        Path obstacle = folder.resolve(file);
        Files.deleteIfExists(obstacle);
        Files.createDirectory(obstacle);

        try (LogStore store = start(2, assigned(ORDERS, 1))) {
            assertThat(bytes(folder)).isEqualTo(before);
            assertThat(store.ids()).containsOnlyKeys(logs.path(0).toString());
        }
        assertThat(logs.path(1).resolve(".kafka_cleanshutdown")).doesNotExist();

        Files.delete(obstacle);
        try (LogStore store = start(2, assigned(ORDERS, 1))) {
            assertThat(store.manager()
                            .getLog(ORDERS.topicPartition())
                            .orElseThrow()
                            .logEndOffset())
                    .isEqualTo(3);
            assertThat(store.incomplete().all()).isEmpty();
        }
    }
}
