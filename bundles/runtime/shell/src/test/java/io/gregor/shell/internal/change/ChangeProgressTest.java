package io.gregor.shell.internal.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.shell.internal.output.Table;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.junit.jupiter.api.Test;

class ChangeProgressTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final CompletableFuture<String> after = new CompletableFuture<>();

    @Test
    void printsEachStepOfADrainOnceAndThenItsMetrics() {
        Queue<String> steps = new ArrayDeque<>(List.of("", "connections=2", "connections=2", "connections=1"));

        String output = changeProgress(steps)
                .until(done(new Outcome(ApiError.NONE, 7, after)), false, number -> new Preview("KEY", new Table()))
                .text();

        assertThat(printed.toString(StandardCharsets.UTF_8).lines()).containsExactly("connections=2", "connections=1");
        assertThat(output).isEqualTo("KEY\nchange 7 applied\ndrained=2 closed=0");
    }

    @Test
    void doesNotWaitForWhatADryRunWouldBring() {
        String output = changeProgress(new ArrayDeque<>())
                .until(done(new Outcome(ApiError.NONE, -1, after)), true, number -> new Preview("KEY", new Table()))
                .text();

        assertThat(output).isEqualTo("KEY\ndry run: it can be done, nothing was changed");
    }

    @Test
    void reportsWhyAChangeIsRefusedInOneLine() {
        ApiError error = new ApiError(Errors.INVALID_CONFIG, "port=9092 is in use\nchoose another");

        assertThatThrownBy(() -> changeProgress(new ArrayDeque<>())
                        .until(done(new Outcome(error, 3, after)), false, number -> new Preview("KEY", new Table())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("refused, nothing was changed: port=9092 is in use; choose another, it is change 3 in"
                        + " change:list");
    }

    @Test
    void doesNotClaimToKnowWhatAStoreThatTimedOutDid() {
        ApiError error = new ApiError(Errors.REQUEST_TIMED_OUT, "no answer after timeoutMs=30000");

        assertThatThrownBy(() -> changeProgress(new ArrayDeque<>())
                        .until(done(new Outcome(error, 3, after)), false, number -> new Preview("KEY", new Table())))
                .hasMessageStartingWith("not known yet whether it is in effect: no answer");
    }

    @Test
    void saysThatTheWorkContinuesWhenInterrupted() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> changeProgress(new ArrayDeque<>())
                        .until(
                                done(new Outcome(ApiError.NONE, 7, after)),
                                false,
                                number -> new Preview("KEY", new Table())))
                .hasMessageContaining("change=7 is applied, its follow-up work continues");
        assertThat(Thread.interrupted()).isTrue();
    }

    private static CompletableFuture<Outcome> done(Outcome outcome) {
        return CompletableFuture.completedFuture(outcome);
    }

    /** Completes the follow-up work with the last step. */
    private ChangeProgress changeProgress(Queue<String> steps) {
        Supplier<String> progress = () -> {
            String step = steps.remove();
            if (steps.isEmpty()) {
                after.complete("drained=2 closed=0");
            }
            return step;
        };
        return new ChangeProgress(
                new PrintStream(printed, false, StandardCharsets.UTF_8), progress, Duration.ofMillis(1));
    }
}
