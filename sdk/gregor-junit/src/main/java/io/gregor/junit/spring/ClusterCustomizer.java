package io.gregor.junit.spring;

import io.gregor.junit.GregorCluster;
import io.gregor.junit.GregorClusterBuilder;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Adds a cluster to an application context. Spring shares a context between tests with equal annotations. Immutable. */
record ClusterCustomizer(EmbeddedGregor wanted) implements ContextCustomizer {
    static final String BEAN = "gregorCluster";

    /** Spring finds it in {@code spring.factories}. */
    static final class Factory implements ContextCustomizerFactory {
        @Override
        public @Nullable ContextCustomizer createContextCustomizer(
                Class<?> test, List<ContextConfigurationAttributes> attributes) {
            EmbeddedGregor wanted = TestContextAnnotationUtils.findMergedAnnotation(test, EmbeddedGregor.class);
            return wanted == null ? null : new ClusterCustomizer(wanted);
        }
    }

    /** The cluster is registered before the application's beans, so Spring closes it after them. */
    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        GregorCluster cluster = build(context.getEnvironment()).start();
        DefaultSingletonBeanRegistry beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
        beans.registerSingleton(BEAN, cluster);
        beans.registerDisposableBean(BEAN, cluster::close);
        Map<String, Object> properties = new HashMap<>();
        Stream.of("spring.kafka.bootstrap-servers", "spring.embedded.kafka.brokers", wanted.bootstrapServersProperty())
                .forEach(key -> properties.put(key, cluster.bootstrapServers()));
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource(BEAN, properties));
    }

    private GregorCluster build(Environment environment) {
        GregorClusterBuilder builder = GregorCluster.builder()
                .brokers(wanted.count())
                .config("num.partitions", Integer.toString(wanted.partitions()));
        for (String topic : wanted.topics()) {
            builder.topic(environment.resolveRequiredPlaceholders(topic), wanted.partitions());
        }
        Properties settings = new Properties();
        try {
            settings.load(
                    new StringReader(environment.resolvePlaceholders(String.join("\n", wanted.brokerProperties()))));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        settings.forEach((key, value) -> builder.config(key.toString(), value.toString()));
        return builder.build();
    }
}
