package io.gregor.junit.spring;

import java.time.Duration;
import java.util.Collection;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.TopicPartition;

/** Brings a test's consumer into its group, and to one end of its partitions. Owned by the consumer's thread. */
final class Subscription implements ConsumerRebalanceListener {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(50);

    private boolean hasJoined;

    private Subscription() {}

    static void begin(Consumer<?, ?> consumer, Collection<String> topics, boolean fromEnd) {
        Subscription subscription = new Subscription();
        consumer.subscribe(topics, subscription);
        long startNs = System.nanoTime();
        while (!subscription.hasJoined) {
            if (System.nanoTime() - startNs > LIMIT.toNanos()) {
                throw new IllegalStateException("waited ms=" + LIMIT.toMillis() + " for partitions of topics=" + topics
                        + "; close the group's other consumers, or choose another group.id");
            }
            consumer.poll(POLL);
        }
        if (fromEnd) {
            consumer.seekToEnd(consumer.assignment());
        } else {
            consumer.seekToBeginning(consumer.assignment());
        }
        consumer.assignment().forEach(consumer::position); // a seek is lazy
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        hasJoined = true;
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        hasJoined = false;
    }
}
