package io.gregor.junit.spring;

import io.gregor.junit.GregorCluster;
import java.util.Optional;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/** Ends a test's faults, and brings its brokers back. Spring finds it in {@code spring.factories}. Immutable. */
final class ClusterListener implements TestExecutionListener {
    @Override
    public void afterTestExecution(TestContext test) {
        cluster(test).ifPresent(cluster -> cluster.endTest(null));
    }

    /** The application's clients live on, and need their brokers also to close. */
    @Override
    public void afterTestMethod(TestContext test) {
        cluster(test).ifPresent(cluster -> {
            cluster.endTest(test.getTestException());
            cluster.start();
        });
    }

    private static Optional<GregorCluster> cluster(TestContext test) {
        return test.hasApplicationContext() && test.getApplicationContext().containsBean(ClusterCustomizer.BEAN)
                ? Optional.of(test.getApplicationContext().getBean(ClusterCustomizer.BEAN, GregorCluster.class))
                : Optional.empty();
    }
}
