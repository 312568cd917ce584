package io.gregor.testing;

import io.gregor.api.Suspendable;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * A fake request or response whose body a filter can replace. Owned by the test's thread.
 *
 * @param <B> the class of parsed bodies
 */
abstract class FakeFiltered<B> extends FakeExchange<B> implements Suspendable {
    final FakeSuspension suspension = new FakeSuspension();
    private boolean isReplaced;

    FakeFiltered(RequestContext context, @Nullable B body, @Nullable ByteBuffer bytes) {
        super(context, body, bytes);
    }

    /** Whether the filter has replaced the body. */
    public final boolean isReplaced() {
        return isReplaced;
    }

    /** Replaces the body of a new API key. */
    public final void replaceBodyBytes(ByteBuffer other) {
        bodyBytes();
        putBytes(other);
        isReplaced = true;
    }

    /** Records what the filter waits for. The callback runs only in {@link #resume}. */
    @Override
    public final <T> void suspend(CompletionStage<T> result, Duration timeout, Consumer<? super T> then) {
        suspension.begin(result, timeout, then);
    }

    /** Whether the filter has suspended, and its callback has not run yet. */
    public final boolean isSuspended() {
        return suspension.isWaiting();
    }

    /**
     * Waits for the filter's results and runs its callbacks on this thread, until it no longer suspends.
     *
     * @throws java.util.concurrent.CompletionException if a result fails or is late; a node then applies {@code filter_fails}
     */
    public final void resume() {
        suspension.resume(Runnable::run);
    }

    final void replace(B other) {
        put(other);
        isReplaced = true;
    }
}
