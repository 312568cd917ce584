package io.gregor.junit.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.core.annotation.AliasFor;
import org.springframework.test.context.aot.DisabledInAotMode;

/**
 * Gives a test class a cluster, in place of {@code @EmbeddedKafka}, whose attributes in Spring Boot 3 and 4 it has. It offers
 * the {@link io.gregor.junit.GregorCluster}, and an {@code EmbeddedKafkaBroker} if the test has spring-kafka-test 3.1 or newer.
 *
 * <p>With an application context, both are beans, and {@code spring.kafka.bootstrap-servers} and {@code
 * spring.embedded.kafka.brokers} have the addresses. The cluster and its records belong to the context. After
 * {@code @DirtiesContext}, the next context gets an empty cluster. Without a context, both are parameters of JUnit Jupiter's
 * methods and constructors, and the cluster belongs to the class.
 *
 * <p>Faults end with their test, and brokers are back for the next. A wrong attribute fails the class with an
 * IllegalArgumentException, and a cluster that does not start with an IllegalStateException.
 */
@DisabledInAotMode
@Documented
@ExtendWith(ClusterExtension.class)
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface EmbeddedGregor {
    /** The number of brokers, from 1 to 5. */
    @AliasFor("value")
    int count() default 1;

    /** Another name for {@link #count}. */
    @AliasFor("count")
    int value() default 1;

    /** The id of the first broker, from 0 to 95. Choose 0 for a test that relies on the ids of {@code @EmbeddedKafka}. */
    int firstBrokerId() default 1;

    /** A port of 127.0.0.1 for each broker, up to 65535; 0 means a free one. A fixed port in {@code listeners} overrides it. */
    int[] ports() default {0};

    /** The topics to create. A name may have placeholders, such as <code>${app.topic}</code>. */
    String[] topics() default {};

    /** The partitions of each of these topics, and of those that clients cause to be created; 1 or more. */
    int partitions() default 2;

    /**
     * Lines of {@code server.properties}, which may have placeholders. Of {@code listeners}, the ports count; they must be
     * PLAINTEXT and on this host. Keys for directories, ZooKeeper, the quorum and the brokers' own listener have no effect.
     */
    String[] brokerProperties() default {};

    /**
     * A resource with more such lines, such as {@code classpath:broker.properties}. Its name and its values may have
     * placeholders, and {@link #brokerProperties} override it.
     */
    String brokerPropertiesLocation() default "";

    /**
     * A further property that gets the brokers' addresses. While the class runs, it is also a system property, as {@code
     * spring.embedded.kafka.brokers} is.
     */
    String bootstrapServersProperty() default "spring.kafka.bootstrap-servers";

    /** How long {@code EmbeddedKafkaBroker.addTopics} waits for its response, in seconds; 1 or more. */
    int adminTimeout() default 10;

    /** The brokers' {@code controlled.shutdown.enable}. It matters only to a test that stops one. */
    boolean controlledShutdown() default true;

    /** Has no effect: the cluster always uses KRaft. */
    boolean kraft() default true;

    /** Has no effect, as in {@code @EmbeddedKafka(kraft = true)}: there is no ZooKeeper. */
    int zookeeperPort() default 0;

    /** Has no effect, like {@link #zookeeperPort}. */
    int zkConnectionTimeout() default 18_000;

    /** Has no effect, like {@link #zookeeperPort}. */
    int zkSessionTimeout() default 18_000;
}
