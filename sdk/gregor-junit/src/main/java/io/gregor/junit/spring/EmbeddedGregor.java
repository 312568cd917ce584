package io.gregor.junit.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a test of Spring a cluster, in place of {@code @EmbeddedKafka}. It sets {@code spring.kafka.bootstrap-servers} and
 * {@code spring.embedded.kafka.brokers}, and adds the {@link io.gregor.junit.GregorCluster} as a bean.
 *
 * <p>The cluster and its records belong to the application context. After {@code @DirtiesContext}, the next context gets the
 * same brokers, wiped. Faults end with their test, and brokers are back for the next.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface EmbeddedGregor {
    /** The number of brokers, from 1 to 5. */
    int count() default 1;

    /** The topics to create. A name may have placeholders, such as <code>${app.topic}</code>. */
    String[] topics() default {};

    /** The partitions of each of these topics, and of those that clients cause to be created; 1 or more. */
    int partitions() default 2;

    /** Lines of {@code server.properties}, which may have placeholders. */
    String[] brokerProperties() default {};

    /** A further property that gets the brokers' addresses. */
    String bootstrapServersProperty() default "spring.kafka.bootstrap-servers";
}
