package io.gregor.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DuplicateLogsTest extends LogsFixture {
    /** As Kafka and earlier releases do when a disk is left out. */
    private void makeAgainWithoutTheSecondDisk(TopicIdPartition partition, int records) throws Exception {
        try (LogStore store = start(1, assigned(partition, 0))) {
            append(create(store, partition, 0), records);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 5})
    void theLogOfADiskThatComesBackIsKeptHoweverLongTheOtherIs(int records) throws Exception {
        long bytes = bytes(folder);
        makeAgainWithoutTheSecondDisk(ORDERS, records);

        try (LogStore store = start(2, assigned(ORDERS, 0))) {
            UnifiedLog served = store.manager().getLog(ORDERS.topicPartition()).orElseThrow();
            assertThat(Path.of(served.parentDir())).isEqualTo(logs.path(0));
            assertThat(store.manager().hasLogsToBeDeleted()).isFalse();
            assertThat(store.incomplete().all()).isEmpty();
        }

        assertThat(strayBytes(1)).isEqualTo(bytes);
    }

    @Test
    void theLogOfAnEarlierTopicInTheAssignedDirectoryDoesNotDisplaceThatOfItsSuccessor() throws Exception {
        long bytes = bytes(folder);
        makeAgainWithoutTheSecondDisk(SUCCESSOR, 2);

        try (LogStore store = start(2, assigned(SUCCESSOR, 1))) {
            assertThat(store.manager().getLog(ORDERS.topicPartition()).map(UnifiedLog::logEndOffset))
                    .contains(2L);
        }

        assertThat(strayBytes(1)).isEqualTo(bytes);
    }

    @Test
    void aStrayLogIsNotCutByTheStartOffsetOfItsSuccessor() throws Exception {
        long bytes = bytes(folder);
        try (LogStore store = start(2, assigned(SUCCESSOR, 1))) {
            append(create(store, SUCCESSOR, 1), 6);
        }
        crashWith(StoredLogs.START_OFFSETS, "orders 0 5");

        start(2, assigned(SUCCESSOR, 1)).close();

        assertThat(strayBytes(1)).isEqualTo(bytes);
    }

    @Test
    void bothStayIfTheMetadataNamesNeither() throws Exception {
        makeAgainWithoutTheSecondDisk(ORDERS, 1);

        try (LogStore store = logs.open(2, Map.of())) {
            assertThatThrownBy(() -> store.start(assigned(ORDERS, DirectoryId.LOST)))
                    .hasMessageContaining("Duplicate log directories");
        }

        assertThat(bytes(folder)).isEqualTo(3 * bytes(logs.path(0).resolve("orders-0")));
    }
}
