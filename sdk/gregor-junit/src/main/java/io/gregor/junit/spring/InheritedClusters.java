package io.gregor.junit.spring;

import io.gregor.junit.GregorCluster;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Makes an application context a user of the clusters in the fields that its test inherits, since Spring keeps the context
 * for the next such class. A class's own field ends with the class, or a suite would keep a cluster for each. Immutable.
 */
record InheritedClusters(Set<Field> fields) implements ContextCustomizer {
    /** Spring finds it in {@code spring.factories}. */
    static final class Factory implements ContextCustomizerFactory {
        @Override
        public @Nullable ContextCustomizer createContextCustomizer(
                Class<?> test, List<ContextConfigurationAttributes> attributes) {
            Set<Field> fields = inheritedBy(test);
            return fields.isEmpty() ? null : new InheritedClusters(fields);
        }

        private static Set<Field> inheritedBy(Class<?> test) {
            Set<Field> fields = new HashSet<>(AnnotationSupport.findAnnotatedFields(
                    test,
                    RegisterExtension.class,
                    field -> field.getType() == GregorCluster.class
                            && Modifier.isStatic(field.getModifiers())
                            && field.getDeclaringClass() != test));
            if (ClassUtils.isInnerClass(test)) {
                fields.addAll(inheritedBy(test.getEnclosingClass()));
            }
            return fields;
        }
    }

    /** The holds are registered before the application's beans, so Spring ends them after those. */
    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        DefaultSingletonBeanRegistry beans = (DefaultSingletonBeanRegistry) context.getBeanFactory();
        for (Field field : fields) {
            ReflectionUtils.makeAccessible(field);
            if (ReflectionUtils.getField(field, null) instanceof GregorCluster cluster) {
                beans.registerDisposableBean(field.toString(), cluster.hold()::close);
            }
        }
    }
}
