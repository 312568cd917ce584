package io.gregor.shell.internal.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.api.shell.RollbackGuard;
import io.gregor.testing.Fake;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

class PluginGuardsTest {
    private static final Duration PATIENT = Duration.ofMinutes(1);

    private final CompletableFuture<Optional<String>> answer = new CompletableFuture<>();

    @Test
    void aGuardsAnswerIsPassedOnAsOneLine() {
        assertThat(ask(guards(release -> Optional.empty(), PATIENT))).isEmpty();
        assertThat(ask(guards(release -> Optional.of("not\n" + release), PATIENT)))
                .contains("not", "0.3.0")
                .doesNotContain("\n");
    }

    @Test
    void aGuardThatThrowsOrCannotStartObjects() {
        answer.completeExceptionally(new NoClassDefFoundError("Rules"));

        assertThat(ask(guards(release -> answer.join(), PATIENT))).contains("plugin=mine failed", "Rules");
        assertThat(ask(guards(null, PATIENT))).contains("plugin=mine failed", "it has not started");
    }

    @Test
    void aGuardThatHangsObjectsAndGetsNoFurtherThreadUntilItReturns() {
        PluginGuards guards = guards(release -> answer.join(), Duration.ofMillis(100));
        assertThat(ask(guards)).contains("plugin=mine does not return");
        assertThat(ask(guards)).contains("still hangs");

        answer.complete(Optional.empty());
        await().atMost(PATIENT).until(() -> ask(guards).isEmpty());
    }

    private static String ask(PluginGuards guards) {
        return String.join("", guards.objections(guards.find(RollbackGuard.class), guard -> guard.objection("0.3.0")));
    }

    private static PluginGuards guards(@Nullable RollbackGuard guard, Duration limit) {
        Bundle bundle = Fake.of(Bundle.class, Map.of("getSymbolicName", "mine"));
        Object reference = Fake.of(ServiceReference.class, Map.of("getBundle", bundle, "getProperty", 7L));
        Map<String, Object> answers =
                new HashMap<>(Map.of("getServiceReferences", List.of(reference), "ungetService", true));
        answers.put("getService", guard);
        return new PluginGuards(Fake.of(BundleContext.class, answers), limit);
    }
}
