package io.gregor.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.storage.internals.log.LogManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogCountsTest {
    @TempDir
    Path home;

    private TestLogs logs;
    private LogStore store;
    private LogManager manager;
    private int nextPartition;

    @BeforeEach
    void start() throws Exception {
        logs = new TestLogs(home, directory -> {});
        store = logs.open(3, Map.of());
        store.start(MetadataImage.EMPTY);
        manager = store.manager();
    }

    @AfterEach
    void stop() {
        store.close();
    }

    @Test
    void newLogsTakeTheDirectoriesInTurn() throws IOException {
        assertThat(create(5)).containsExactly("logs0", "logs1", "logs2", "logs0", "logs1");
    }

    @Test
    void newLogTakesThePlaceOfADeletedOne() throws IOException {
        create(3);

        manager.asyncDelete(Set.of(new TopicPartition("t", 2)), false, (partition, fault) -> {});

        assertThat(create(2)).containsExactly("logs2", "logs0");
    }

    @Test
    void movedLogCountsInBothDirectoriesAndThenInItsNewOne() throws IOException {
        create(3);
        TopicPartition moved = new TopicPartition("t", 2);
        manager.maybeUpdatePreferredLogDir(moved, path(0));
        manager.getOrCreateLog(
                moved, true, true, manager.getLog(moved).orElseThrow().topicId());
        manager.abortAndPauseCleaning(moved);
        assertThat(create(1)).containsExactly("logs1");

        manager.replaceCurrentWithFutureLog(moved);

        assertThat(create(3)).containsExactly("logs2", "logs2", "logs0");
    }

    @Test
    void failedAndCordonedDirectoriesGetNoLogUnlessAllAreCordoned() throws IOException {
        manager.handleLogDirFailure(path(0));
        manager.updateCordonedLogDirs(Set.of(path(1)));
        assertThat(create(2)).containsExactly("logs2", "logs2");

        manager.updateCordonedLogDirs(Set.of(path(1), path(2)));
        assertThat(create(2)).containsExactly("logs1", "logs1");
    }

    private String path(int directory) {
        return logs.path(directory).toString();
    }

    /** Returns the directories of the new logs. */
    private List<String> create(int count) throws IOException {
        List<String> directories = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            directories.add(
                    TestLogs.create(store, nextPartition++).parentDirFile().getName());
        }
        return directories;
    }
}
