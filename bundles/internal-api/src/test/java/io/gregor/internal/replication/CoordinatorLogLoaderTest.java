package io.gregor.internal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader.LoadSummary;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.junit.jupiter.api.Test;

class CoordinatorLogLoaderTest {
    private static final TopicPartition PARTITION = new TopicPartition("__consumer_offsets", 3);
    private static final LoadSummary SUMMARY = new LoadSummary(0, 0, 0, 1, 1);

    private final List<CompletableFuture<LoadSummary>> loads = new ArrayList<>();
    private final CoordinatorLogLoader<String> loader = new CoordinatorLogLoader<>(new CoordinatorLoader<>() {
        @Override
        public CompletableFuture<LoadSummary> load(TopicPartition partition, CoordinatorPlayback<String> coordinator) {
            CompletableFuture<LoadSummary> load = new CompletableFuture<>();
            loads.add(load);
            return load;
        }

        @Override
        public void close() {}
    });

    @Test
    void loadsOfEarlierElectionsAreNotReported() {
        CompletableFuture<LoadSummary> first = loader.load(PARTITION, null);
        CompletableFuture<LoadSummary> second = loader.load(PARTITION, null);
        CompletableFuture<LoadSummary> third = loader.load(PARTITION, null);

        loads.get(0).completeExceptionally(new NotLeaderOrFollowerException());
        loads.get(1).complete(SUMMARY);

        assertThat(List.of(first, second, third)).noneMatch(CompletableFuture::isDone);
        loads.get(2).complete(SUMMARY);
        assertThat(third).isCompletedWithValue(SUMMARY);
    }

    @Test
    void failureOfTheLatestLoadIsReported() {
        CompletableFuture<LoadSummary> load = loader.load(PARTITION, null);

        loads.get(0).completeExceptionally(new NotLeaderOrFollowerException());

        assertThat(load).isCompletedExceptionally();
    }
}
