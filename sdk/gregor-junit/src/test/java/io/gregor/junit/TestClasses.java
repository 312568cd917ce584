package io.gregor.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs classes as an application's build would, and expects them to pass. */
public final class TestClasses {
    private static final String PARALLEL = "junit.jupiter.execution.parallel.";
    private static final Set<String> ENDED = ConcurrentHashMap.newKeySet();

    private TestClasses() {}

    public static void runInTurn(Class<?>... classes) {
        Stream.of(classes).forEach(TestClasses::runAtOnce);
    }

    public static void runAtOnce(Class<?>... classes) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(
                        Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                .configurationParameter(PARALLEL + "enabled", String.valueOf(classes.length > 1))
                .configurationParameter(PARALLEL + "mode.classes.default", "concurrent")
                .configurationParameter(PARALLEL + "config.strategy", "fixed")
                .configurationParameter(PARALLEL + "config.fixed.parallelism", "4");
        LauncherFactory.create().execute(request.build(), results, new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                ENDED.add(test.getLegacyReportingName());
            }
        });
        results.getSummary().getFailures().forEach(failure -> {
            throw new AssertionError(failure.getTestIdentifier().getUniqueId(), failure.getException());
        });
        assertThat(results.getSummary().getTestsSucceededCount()).isGreaterThanOrEqualTo(classes.length);
    }

    static boolean hasEnded(Class<?> test) {
        return ENDED.contains(test.getName());
    }
}
