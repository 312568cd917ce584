package io.gregor.internal.resident.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.metadata.Coordinator;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.IntSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEvent;
import org.apache.kafka.coordinator.common.runtime.CoordinatorEventProcessor;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader.LoadSummary;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetricsShard;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntimeMetrics;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShard;
import org.apache.kafka.coordinator.common.runtime.CoordinatorShardBuilder;
import org.apache.kafka.coordinator.common.runtime.PartitionWriter;
import org.apache.kafka.coordinator.common.runtime.Serializer;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.timeline.SnapshotRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the loader under Kafka's runtime. The test runs the runtime's events and ends the loads. */
class CoordinatorLogLoaderTest {
    private static final TopicPartition PARTITION = new TopicPartition("__consumer_offsets", 3);

    private final Deque<CoordinatorEvent> events = new ArrayDeque<>();
    private final List<CompletableFuture<LoadSummary>> loads = new ArrayList<>();
    private final CoordinatorLogLoader<String> loader = new CoordinatorLogLoader<>(new CoordinatorLoader<>() {
        @Override
        public CompletableFuture<LoadSummary> load(TopicPartition partition, CoordinatorPlayback<String> shard) {
            CompletableFuture<LoadSummary> load = new CompletableFuture<>();
            loads.add(load);
            return load;
        }

        @Override
        public void close() {}
    });
    private Runnable beforeLoadReturns = () -> {};
    private final CoordinatorRuntime<CoordinatorShard<String>, String> runtime = runtime();
    private final Coordinator coordinator = loader.before(new Coordinator() {
        @Override
        public void startup(IntSupplier partitions) {}

        @Override
        public void onElection(int partition, int leaderEpoch) {
            runtime.scheduleLoadOperation(PARTITION, leaderEpoch);
        }

        @Override
        public void onResignation(int partition, OptionalInt leaderEpoch) {
            runtime.scheduleUnloadOperation(PARTITION, leaderEpoch);
        }
    });

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void loadThatEndsAfterTheNextHasStartedIsDropped(boolean succeeds) {
        elect(1);
        resignAndElect(3);
        run();

        end(0, succeeds);

        assertActivatedOnlyBy(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void loadThatEndsWhileTheNextIsQueuedIsDropped(boolean succeeds) {
        elect(1);
        run();
        resignAndElect(3);

        end(0, succeeds);

        assertActivatedOnlyBy(1);
    }

    @Test
    void loadThatStartsWhileTheNextIsQueuedIsDropped() {
        elect(1);
        resignAndElect(3);
        events.remove().run();

        end(0, true);

        assertActivatedOnlyBy(1);
    }

    @Test
    void loadThatIsReplacedBeforeTheRuntimeListensIsDropped() {
        beforeLoadReturns = () -> {
            beforeLoadReturns = () -> {};
            end(0, true);
            resignAndElect(3);
        };

        elect(1);

        assertActivatedOnlyBy(1);
    }

    @Test
    void electionWithoutResignationKeepsTheLoad() {
        elect(1);
        run();

        elect(2);

        assertActivatedOnlyBy(0);
    }

    @Test
    void resignationThatTheRuntimeIgnoresKeepsTheLoad() {
        elect(5);
        run();

        resignAndElect(6);

        assertActivatedOnlyBy(0);
    }

    @Test
    void electionAfterTheRemovalOfTheReplicaLoadsInAnyEpoch() {
        elect(5);
        run();
        coordinator.onResignation(PARTITION.partition(), OptionalInt.empty());
        elect(0);

        end(0, true);

        assertActivatedOnlyBy(1);
    }

    @Test
    void failedLoadIsRepeatedByTheNextElectionThatTheRuntimeAccepts() {
        elect(1);
        run();
        end(0, false);

        elect(1);
        elect(2);

        assertActivatedOnlyBy(1);
    }

    @Test
    void repeatedLoadThatStartsWhileTheNextIsQueuedIsDropped() {
        elect(1);
        run();
        end(0, false);
        run();
        elect(2);
        resignAndElect(4);
        events.remove().run();

        end(1, true);

        assertActivatedOnlyBy(2);
    }

    private void elect(int epoch) {
        coordinator.onElection(PARTITION.partition(), epoch);
    }

    private void resignAndElect(int epoch) {
        coordinator.onResignation(PARTITION.partition(), OptionalInt.of(epoch - 1));
        elect(epoch);
    }

    private void end(int load, boolean succeeds) {
        if (succeeds) {
            loads.get(load).complete(new LoadSummary(0, 0, 0, 1, 1));
        } else {
            loads.get(load).completeExceptionally(new NotLeaderOrFollowerException());
        }
    }

    private void run() {
        while (!events.isEmpty()) {
            events.remove().run();
        }
    }

    private void assertActivatedOnlyBy(int load) {
        run();
        assertThat(loads).hasSize(load + 1);
        assertThat(runtime.activeCoordinators()).isEmpty();
        end(load, true);
        run();
        assertThat(runtime.activeCoordinators()).containsExactly(PARTITION);
    }

    private CoordinatorRuntime<CoordinatorShard<String>, String> runtime() {
        return new CoordinatorRuntime.Builder<CoordinatorShard<String>, String>()
                .withTime(Time.SYSTEM)
                .withTimer(idle(Timer.class))
                .withEventProcessor(stub(
                        CoordinatorEventProcessor.class,
                        (proxy, method, arguments) -> events.add((CoordinatorEvent) arguments[0])))
                .withPartitionWriter(idle(PartitionWriter.class))
                .withLoader(stub(CoordinatorLoader.class, (proxy, method, arguments) -> {
                    Object load = method.invoke(loader, arguments);
                    beforeLoadReturns.run();
                    return load;
                }))
                .withCoordinatorShardBuilderSupplier(() -> stub(
                        CoordinatorShardBuilder.class,
                        (proxy, method, arguments) ->
                                method.getName().equals("build") ? idle(CoordinatorShard.class) : proxy))
                .withWriteTimeout(Duration.ofSeconds(5))
                .withCoordinatorRuntimeMetrics(idle(CoordinatorRuntimeMetrics.class))
                .withCoordinatorMetrics(new NoMetrics())
                .withSerializer(idle(Serializer.class))
                .withAppendLingerMs(OptionalInt.empty())
                .withExecutorService(idle(ExecutorService.class))
                .withCachedBufferMaxBytesSupplier(() -> 1_000_000)
                .build();
    }

    private static <T> T idle(Class<? super T> type) {
        return stub(type, (proxy, method, arguments) -> null);
    }

    @SuppressWarnings("unchecked")
    private static <T> T stub(Class<? super T> type, InvocationHandler calls) {
        return (T)
                Proxy.newProxyInstance(CoordinatorLogLoaderTest.class.getClassLoader(), new Class<?>[] {type}, calls);
    }

    private static final class NoMetrics extends CoordinatorMetrics {
        @Override
        public CoordinatorMetricsShard newMetricsShard(SnapshotRegistry snapshots, TopicPartition partition) {
            return idle(CoordinatorMetricsShard.class);
        }

        @Override
        public void activateMetricsShard(CoordinatorMetricsShard shard) {}

        @Override
        public void deactivateMetricsShard(CoordinatorMetricsShard shard) {}

        @Override
        public void onUpdateLastCommittedOffset(TopicPartition partition, long offset) {}
    }
}
