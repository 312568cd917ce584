package io.gregor.shell.internal.status;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.node.EngineThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;

/**
 * Runs work that may hang on a thread of its own. Callers share the run that is under way, so a hang costs one thread
 * however often they ask. Shared: any thread.
 */
final class SharedCall<T> {
    private final Supplier<T> work;
    private final Time time;

    @GuardedBy("this")
    private @Nullable CompletableFuture<T> last;

    @GuardedBy("this")
    private long beganMs;

    SharedCall(Supplier<T> work, Time time) {
        this.work = work;
        this.time = time;
    }

    /** Returns the run that is under way or is younger than this, and otherwise begins one. */
    synchronized CompletableFuture<T> result(long maxAgeMs) {
        if (last == null || (last.isDone() && time.hiResClockMs() - beganMs >= maxAgeMs)) {
            beganMs = time.hiResClockMs();
            last = CompletableFuture.supplyAsync(
                    work, task -> EngineThread.daemon("gregor-status", task).start());
        }
        return last.copy();
    }

    /** Returns a fresh result, or the fallback after the limit. Nobody waits for a run that is already overdue. */
    synchronized CompletableFuture<T> within(long limitMs, T fallback) {
        if (last != null && !last.isDone() && time.hiResClockMs() - beganMs >= limitMs) {
            return CompletableFuture.completedFuture(fallback);
        }
        return result(0).completeOnTimeout(fallback, limitMs, TimeUnit.MILLISECONDS);
    }
}
