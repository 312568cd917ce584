package io.gregor.junit.spring;

import io.gregor.junit.Broker;
import io.gregor.junit.GregorCluster;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.condition.EmbeddedKafkaCondition;
import org.springframework.util.ReflectionUtils;

/**
 * A running cluster as the broker of spring-kafka-test. It uses the application's Kafka client, and throws the types of
 * exceptions that Spring's brokers do. Shared: any thread.
 */
final class BrokerAdapter implements EmbeddedKafkaBroker {
    private final GregorCluster cluster;
    private final String servers;
    private final int partitions;
    private final Set<String> topics = ConcurrentHashMap.newKeySet();

    private volatile int adminTimeoutSeconds;
    private volatile boolean isDetached;

    BrokerAdapter(GregorCluster cluster, EmbeddedGregor wanted, List<String> topics) {
        this.cluster = cluster;
        this.topics.addAll(topics);
        servers = cluster.bootstrapServers();
        partitions = wanted.partitions();
        adminTimeoutSeconds = wanted.adminTimeout();
    }

    /**
     * Has {@link EmbeddedKafkaCondition#getBroker} return this on the calling thread. Spring has no method for that. If a later
     * version lacks the field, all tests that do not call it still work.
     *
     * @return undoes it
     */
    @SuppressWarnings("unchecked")
    Runnable offerToThread() {
        Field field = ReflectionUtils.findField(EmbeddedKafkaCondition.class, "BROKERS", ThreadLocal.class);
        if (field == null || !field.trySetAccessible()) {
            return () -> {};
        }
        ThreadLocal<Object> current =
                (ThreadLocal<Object>) Objects.requireNonNull(ReflectionUtils.getField(field, null));
        Object enclosing = current.get();
        current.set(this);
        return () -> current.set(enclosing);
    }

    /** The brokers go to another test. */
    void detach() {
        isDetached = true;
    }

    /** Brings the brokers back after {@link #destroy}. */
    @Override
    public void afterPropertiesSet() {
        if (!isDetached) {
            cluster.start();
        }
    }

    /** Stops the brokers until the next test. Tests call it to cause an outage, or to tidy up, even after their context. */
    @Override
    public void destroy() {
        if (!isDetached) {
            cluster.brokers().stream().filter(Broker::isRunning).forEach(Broker::stop);
        }
    }

    @Override
    public String getBrokersAsString() {
        return servers;
    }

    @Override
    public Set<String> getTopics() {
        return new TreeSet<>(topics);
    }

    @Override
    public int getPartitionsPerTopic() {
        return partitions;
    }

    @Override
    public EmbeddedKafkaBroker adminTimeout(int seconds) {
        adminTimeoutSeconds = seconds;
        return this;
    }

    @Override
    public EmbeddedKafkaBroker kafkaPorts(int... ports) {
        throw tooLate("ports");
    }

    @Override
    public EmbeddedKafkaBroker brokerProperties(Map<String, String> properties) {
        throw tooLate("brokerProperties");
    }

    @Override
    public EmbeddedKafkaBroker brokerListProperty(String name) {
        throw tooLate("bootstrapServersProperty");
    }

    private static IllegalStateException tooLate(String attribute) {
        return new IllegalStateException(
                "the cluster has started; set attribute=" + attribute + " of @EmbeddedGregor instead");
    }

    @Override
    public void addTopics(String... names) {
        requireCreated(addTopicsWithResults(names));
    }

    @Override
    public void addTopics(NewTopic... added) {
        requireCreated(addTopicsWithResults(added));
    }

    private static void requireCreated(Map<String, Exception> results) {
        results.forEach((topic, failure) -> {
            if (failure != null) {
                throw new KafkaException("topic=" + topic + " cannot be created: " + failure.getMessage(), failure);
            }
        });
    }

    @Override
    public Map<String, Exception> addTopicsWithResults(String... names) {
        return create(Stream.of(names)
                .map(name -> new NewTopic(name, Optional.of(partitions), Optional.empty()))
                .toList());
    }

    @Override
    public Map<String, Exception> addTopicsWithResults(NewTopic... added) {
        int brokers = cluster.brokers().size();
        for (NewTopic topic : added) {
            if (topics.contains(topic.name())) {
                throw new IllegalArgumentException("topic=" + topic.name() + " already exists; see getTopics()");
            }
            if (topic.replicationFactor() > brokers) {
                throw new IllegalArgumentException("replicas=" + topic.replicationFactor() + " of topic=" + topic.name()
                        + " must be <= count=" + brokers);
            }
            if (topic.replicasAssignments() != null) {
                topic.replicasAssignments().values().forEach(this::requireBrokers);
            }
        }
        return create(List.of(added));
    }

    private void requireBrokers(List<Integer> replicas) {
        List<Integer> ids = cluster.brokers().stream().map(Broker::id).toList();
        if (!ids.containsAll(replicas)) {
            throw new IllegalArgumentException("replicas=" + replicas + " must be among brokers=" + ids
                    + "; @EmbeddedGregor(firstBrokerId = 0) counts as @EmbeddedKafka does");
        }
    }

    /** The result of a created topic is null. */
    private Map<String, Exception> create(List<NewTopic> added) {
        int timeoutMs = (int) Math.min(Integer.MAX_VALUE, TimeUnit.SECONDS.toMillis(adminTimeoutSeconds));
        Map<String, Exception> results = new HashMap<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(added, new CreateTopicsOptions().timeoutMs(timeoutMs))
                    .values()
                    .forEach((topic, creation) -> {
                        try {
                            creation.get();
                            cluster.leaderOf(topic, 0); // waits until all brokers know it
                            topics.add(topic);
                            results.put(topic, null);
                        } catch (ExecutionException refused) {
                            if (refused.getCause() instanceof TopicExistsException) {
                                topics.add(topic);
                            }
                            results.put(topic, refused);
                        } catch (InterruptedException interrupted) {
                            throw new InterruptException(interrupted);
                        }
                    });
        }
        return results;
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer) {
        consumeFromAllEmbeddedTopics(consumer, false);
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer, boolean fromEnd) {
        consume(consumer, fromEnd, getTopics());
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, String name) {
        consume(consumer, false, List.of(name));
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, boolean fromEnd, String name) {
        consume(consumer, fromEnd, List.of(name));
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, String... names) {
        consume(consumer, false, List.of(names));
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, boolean fromEnd, String... names) {
        consume(consumer, fromEnd, List.of(names));
    }

    private void consume(Consumer<?, ?> consumer, boolean fromEnd, Collection<String> names) {
        if (names.isEmpty() || !topics.containsAll(names)) {
            throw new IllegalStateException("topics=" + names + " must be one or more of " + getTopics()
                    + "; name them in @EmbeddedGregor, or call addTopics()");
        }
        Subscription.begin(consumer, names, fromEnd);
    }
}
