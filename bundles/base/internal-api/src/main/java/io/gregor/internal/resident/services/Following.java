package io.gregor.internal.resident.services;

import io.gregor.api.cluster.Topics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;

/**
 * One call of {@code Topics.follow} or {@code followStored}. Shared: any thread.
 *
 * @param caller null if the plugin reads as itself
 * @param isStored whether it reads past the record filters
 * @param owner of the listener's bundle, if it has one
 * @param positions the next offset for the listener, in each partition
 * @param turn completes after the deliveries that have begun, in either version of the services
 */
public record Following(
        String topic,
        Topics.Start start,
        @Nullable RequestContext caller,
        boolean isStored,
        Consumer<ConsumerRecords<byte[], byte[]>> listener,
        @Nullable BundleContext owner,
        CompletableFuture<Void> end,
        AtomicReference<Map<TopicIdPartition, Long>> positions,
        AtomicReference<CompletableFuture<Void>> turn) {

    /** By identity: the hash code of a plugin's listener may change. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}
