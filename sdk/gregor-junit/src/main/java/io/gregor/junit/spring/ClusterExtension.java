package io.gregor.junit.spring;

import io.gregor.junit.GregorCluster;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/** Serves {@link EmbeddedGregor} for a class without an application context. Immutable. */
final class ClusterExtension
        implements TestInstancePreConstructCallback,
                BeforeAllCallback,
                BeforeEachCallback,
                AfterTestExecutionCallback,
                AfterEachCallback,
                AfterAllCallback,
                ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ClusterExtension.class);

    /** A class with one instance is constructed before {@link #beforeAll}. */
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            beforeAll(context);
        }
    }

    /** A nested class without an annotation of its own finds the cluster of the enclosing class in the store. */
    @Override
    public void beforeAll(ExtensionContext context) {
        Class<?> test = context.getRequiredTestClass();
        EmbeddedGregor wanted = AnnotatedElementUtils.findMergedAnnotation(test, EmbeddedGregor.class);
        if (wanted != null
                && !hasSpring(context)
                && use(context).filter(use -> use.test == test).isEmpty()) {
            context.getStore(NAMESPACE).put(Use.class, new Use(test, wanted));
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        use(context).ifPresent(use -> use.started.cluster.start());
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        use(context).ifPresent(use -> use.started.cluster.endTest(null));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        use(context)
                .ifPresent(use -> use.started.cluster.endTest(
                        context.getExecutionException().orElse(null)));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        afterEach(context);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        AnnotatedCluster.refuseSpringsOwn(type);
        return (type == GregorCluster.class || AnnotatedCluster.isBroker(type))
                && use(context).isPresent()
                && !(hasSpring(context) && parameter.isAnnotated(Autowired.class));
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        AnnotatedCluster started = use(context).orElseThrow().started;
        return parameter.getParameter().getType() == GregorCluster.class
                ? started.cluster
                : started.adapter.orElseThrow();
    }

    private static Optional<Use> use(ExtensionContext context) {
        return Optional.ofNullable(context.getStore(NAMESPACE).get(Use.class, Use.class));
    }

    private static boolean hasSpring(ExtensionContext context) {
        return context.getTestClass().filter(ClusterExtension::registersSpring).isPresent()
                || context.getParent().filter(ClusterExtension::hasSpring).isPresent();
    }

    private static boolean registersSpring(Class<?> test) {
        return Stream.<Class<?>>concat(
                        AnnotationSupport.findRepeatableAnnotations(test, ExtendWith.class).stream()
                                .flatMap(annotation -> Stream.of(annotation.value())),
                        AnnotationSupport.findAnnotatedFields(test, RegisterExtension.class).stream()
                                .map(Field::getType))
                .anyMatch(SpringExtension.class::isAssignableFrom);
    }

    /** A class's use of its cluster. JUnit closes it when the class ends, on the thread that began it. */
    @SuppressWarnings("deprecation") // before 5.13, JUnit closes only its own interface
    private static final class Use implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        final Class<?> test;
        final AnnotatedCluster started;

        private final Runnable leaveThread;

        Use(Class<?> test, EmbeddedGregor wanted) {
            this.test = test;
            started = new AnnotatedCluster(new Attributes(wanted, new StandardEnvironment()));
            started.publishFor(test);
            leaveThread = started.adapter.isPresent() ? started.adapter.get().offerToThread() : () -> {};
        }

        @Override
        public void close() {
            leaveThread.run();
            started.close();
        }
    }
}
