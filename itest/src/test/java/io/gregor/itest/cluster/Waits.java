package io.gregor.itest.cluster;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.core.ConditionFactory;

/** Waiting with a limit that suits a busy machine. Immutable. */
public final class Waits {
    /** The upper limit of each wait. */
    public static final Duration LIMIT = Duration.ofSeconds(90);

    private Waits() {}

    /** Awaitility that polls at once, on the calling thread. */
    public static ConditionFactory soon() {
        return await().atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .pollInSameThread()
                .dontCatchUncaughtExceptions();
    }

    /** Returns the result, or throws an {@link IllegalStateException} whose cause is the future's failure. */
    public static <T> T get(Future<T> future) {
        try {
            return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw new IllegalStateException(failed.getCause());
        } catch (TimeoutException late) {
            throw new IllegalStateException("no result after " + LIMIT, late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
