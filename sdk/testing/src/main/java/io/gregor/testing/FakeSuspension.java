package io.gregor.testing;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a filter waits for in a fake call. Owned by the test's thread. */
final class FakeSuspension {
    private @Nullable CompletableFuture<Runnable> next;

    <T> void begin(CompletionStage<T> result, Duration timeout, Consumer<? super T> then) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout=" + timeout + " must be > 0");
        }
        if (next != null) {
            throw new IllegalStateException("this call has suspended already; suspend again in its callback");
        }
        next = result.<Runnable>thenApply(value -> () -> then.accept(value))
                .toCompletableFuture()
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    boolean isWaiting() {
        return next != null;
    }

    /** Waits for each result in turn, and gives the filter's further call to {@code calls}. */
    void resume(Consumer<Runnable> calls) {
        while (next != null) {
            Runnable call = next.join();
            next = null;
            calls.accept(call);
        }
    }

    /** Keeps a test from taking a filter that has not decided for one that lets everything pass. */
    void checkEnded() {
        if (next != null) {
            throw new IllegalStateException("the filter has suspended and not decided; call resume() first");
        }
    }
}
