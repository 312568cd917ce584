package io.gregor.replication.internal.partition;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.server.partition.PartitionListener;
import org.apache.kafka.storage.internals.log.LogOffsetsListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners of one partition. Shared: any thread. */
final class PartitionListeners implements LogOffsetsListener {
    private static final Logger LOGGER = LoggerFactory.getLogger("state.change.logger");

    private final TopicPartition topicPartition;
    private final BooleanSupplier isLeader;
    private final List<PartitionListener> listeners = new CopyOnWriteArrayList<>();

    PartitionListeners(TopicPartition topicPartition, BooleanSupplier isLeader) {
        this.topicPartition = topicPartition;
        this.isLeader = isLeader;
    }

    void add(PartitionListener listener) {
        listeners.add(listener);
    }

    void remove(PartitionListener listener) {
        listeners.remove(listener);
    }

    void clear() {
        listeners.clear();
    }

    /** Notifies every listener, even if one throws. */
    void notifyEach(Consumer<PartitionListener> notification) {
        for (PartitionListener listener : listeners) {
            try {
                notification.accept(listener);
            } catch (RuntimeException e) {
                LOGGER.error("partition listener failed: partition={}", topicPartition, e);
            }
        }
    }

    /**
     * Only a leader reports its high watermark. A follower's may cover records that replaced a coordinator's truncated
     * writes, and a coordinator that has yet to resign would acknowledge those writes.
     */
    @Override
    public void onHighWatermarkUpdated(long offset) {
        if (isLeader.getAsBoolean()) {
            for (PartitionListener listener : listeners) {
                listener.onHighWatermarkUpdated(topicPartition, offset);
            }
        }
    }
}
