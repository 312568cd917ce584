package io.gregor.junit.spring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.ReflectionUtils;

/** Adds a cluster to an application context. Spring shares a context between tests with equal annotations. Immutable. */
record ClusterCustomizer(EmbeddedGregor wanted) implements ContextCustomizer {
    static final String OWN_BEAN = AnnotatedCluster.class.getName();

    private static final String CLUSTER_BEAN = "gregorCluster";

    /** Spring finds it in {@code spring.factories}. */
    static final class Factory implements ContextCustomizerFactory {
        @Override
        public @Nullable ContextCustomizer createContextCustomizer(
                Class<?> test, List<ContextConfigurationAttributes> attributes) {
            EmbeddedGregor wanted = TestContextAnnotationUtils.findMergedAnnotation(test, EmbeddedGregor.class);
            if (wanted == null) {
                return null;
            }
            ReflectionUtils.doWithFields(
                    test,
                    field -> AnnotatedCluster.refuseSpringsOwn(field.getType()),
                    field -> field.isAnnotationPresent(Autowired.class));
            return new ClusterCustomizer(wanted);
        }
    }

    /** The cluster is registered before the application's beans, so Spring closes it after them. */
    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        AnnotatedCluster started = new AnnotatedCluster(new Attributes(wanted, context.getEnvironment()));
        DefaultSingletonBeanRegistry beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
        beans.registerSingleton(OWN_BEAN, started);
        beans.registerDisposableBean(OWN_BEAN, started::close);
        beans.registerSingleton(CLUSTER_BEAN, started.cluster);
        if (started.adapter.isPresent()) {
            beans.registerSingleton(EmbeddedKafkaBroker.BEAN_NAME, started.adapter.get());
        }
        Map<String, Object> properties = new HashMap<>(started.addresses);
        properties.put(Attributes.BOOT_PROPERTY, started.cluster.bootstrapServers());
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource(CLUSTER_BEAN, properties));
        started.publishFor(configuration.getTestClass());
    }
}
