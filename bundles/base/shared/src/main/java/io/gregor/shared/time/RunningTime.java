package io.gregor.shared.time;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits for another thread of this process. A collection, a signal or the host pauses that thread too, so only the time
 * in which the process runs counts against it. Shared: any thread.
 */
public final class RunningTime {
    /** A pause counts as at most this long. */
    private static final long STEP_MS = 100;

    private RunningTime() {}

    /**
     * Returns the result, as {@link Future#get()} does.
     *
     * @throws TimeoutException if the process has run for {@code limitMs} without one
     */
    public static <T> T await(Future<T> result, long limitMs)
            throws InterruptedException, ExecutionException, TimeoutException {
        for (long leftMs = limitMs; ; leftMs -= STEP_MS) {
            try {
                return result.get(Math.min(leftMs, STEP_MS), TimeUnit.MILLISECONDS);
            } catch (TimeoutException late) {
                if (leftMs <= STEP_MS) {
                    throw late;
                }
            }
        }
    }
}
