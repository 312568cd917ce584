package io.gregor.junit.spring;

import io.gregor.junit.GregorCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.util.ClassUtils;

/** The running cluster of an {@link EmbeddedGregor}, with what the test gets of it. Shared: any thread. */
final class AnnotatedCluster {
    /** By name, because the test may lack spring-kafka-test. */
    private static final String BROKER = "org.springframework.kafka.test.EmbeddedKafkaBroker";

    final GregorCluster cluster;

    /** Empty without spring-kafka-test. No signature, not even that of a lambda, may name the class, which then cannot be loaded. */
    final Optional<BrokerAdapter> adapter;

    /** By the names of their properties. */
    final Map<String, String> addresses;

    AnnotatedCluster(Attributes attributes) {
        List<String> topics = attributes.topics(); // only once, since a placeholder may be random
        cluster = attributes.build(topics).start();
        adapter = hasBrokerInterface()
                ? Optional.of(new BrokerAdapter(cluster, attributes.wanted(), topics))
                : Optional.empty();
        addresses = attributes.addresses(cluster.bootstrapServers());
    }

    /** Before spring-kafka-test 3.1, it is a class. */
    private static boolean hasBrokerInterface() {
        ClassLoader loader = AnnotatedCluster.class.getClassLoader();
        return ClassUtils.isPresent(BROKER, loader)
                && ClassUtils.resolveClassName(BROKER, loader).isInterface();
    }

    static boolean isBroker(Class<?> type) {
        return type.getName().matches("org\\.springframework\\.kafka\\.test\\.EmbeddedKafka(Kraft|ZK)?Broker");
    }

    /** Spring's classes expose the objects of a Kafka in the test's JVM. */
    static void refuseSpringsOwn(Class<?> type) {
        if (isBroker(type) && !type.isInterface()) {
            throw new IllegalArgumentException(
                    "type=" + type.getSimpleName() + " cannot be injected with @EmbeddedGregor;"
                            + " declare the interface EmbeddedKafkaBroker of spring-kafka-test 3.1 or newer, or GregorCluster");
        }
    }

    void publishFor(Class<?> test) {
        SystemProperties.SHARED.publish(test, addresses);
    }

    void close() {
        SystemProperties.SHARED.withdraw(addresses);
        if (adapter.isPresent()) {
            adapter.get().detach();
        }
        cluster.close();
    }
}
