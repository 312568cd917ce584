package io.gregor.replication.internal.partition;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.server.purgatory.TopicPartitionOperationKey;

/** Actions that run at one kind of change to a partition. Unlike a delayed operation, they stay. Shared: any thread. */
public final class Watchers {
    private final Map<TopicPartitionOperationKey, List<Runnable>> byPartition = new ConcurrentHashMap<>();
    private final AtomicInteger size = new AtomicInteger();

    public void add(TopicPartitionOperationKey key, Runnable watcher) {
        size.incrementAndGet();
        byPartition.compute(key, (same, present) -> {
            List<Runnable> watchers = present == null ? new CopyOnWriteArrayList<>() : present;
            watchers.add(watcher);
            return watchers;
        });
    }

    public void remove(TopicPartitionOperationKey key, Runnable watcher) {
        byPartition.computeIfPresent(key, (same, watchers) -> {
            if (watchers.remove(watcher)) {
                size.decrementAndGet();
            }
            return watchers.isEmpty() ? null : watchers;
        });
    }

    public int size() {
        return size.get();
    }

    void run(TopicPartitionOperationKey key) {
        List<Runnable> watchers = byPartition.get(key);
        if (watchers != null) {
            watchers.forEach(Runnable::run);
        }
    }
}
