package io.gregor.junit.spring;

import java.util.Optional;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Gives a test the system properties of its context's cluster, ends its faults, and brings its brokers back. Spring finds it in
 * {@code spring.factories}. Immutable.
 */
final class ClusterListener implements TestExecutionListener {
    /** The context may be that of an earlier class. */
    @Override
    public void beforeTestClass(TestContext test) {
        beforeTestMethod(test);
        of(test).ifPresent(started -> started.cluster.start());
    }

    @Override
    public void beforeTestMethod(TestContext test) {
        of(test).ifPresent(started -> started.publishFor(test.getTestClass()));
    }

    @Override
    public void afterTestExecution(TestContext test) {
        of(test).ifPresent(started -> started.cluster.endTest(null));
    }

    /** The application's clients live on, and need their brokers also to close. */
    @Override
    public void afterTestMethod(TestContext test) {
        of(test).ifPresent(started -> {
            started.cluster.endTest(test.getTestException());
            started.cluster.start();
        });
    }

    @Override
    public void afterTestClass(TestContext test) {
        SystemProperties.SHARED.withdraw(test.getTestClass());
    }

    private static Optional<AnnotatedCluster> of(TestContext test) {
        return test.hasApplicationContext() && test.getApplicationContext().containsBean(ClusterCustomizer.OWN_BEAN)
                ? Optional.of(test.getApplicationContext().getBean(ClusterCustomizer.OWN_BEAN, AnnotatedCluster.class))
                : Optional.empty();
    }
}
