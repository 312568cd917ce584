package io.gregor.benchmarks.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Orders, times and announces the steps of a run. Shared: any thread. */
public final class Steps {
    private static final long START_NS = System.nanoTime();
    static final Duration LIMIT = Duration.ofMinutes(3);

    interface Step<T> {
        void run(T subject) throws Exception;
    }

    private Steps() {}

    public static void progress(String text) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - START_NS);
        System.err.println(String.format(Locale.ROOT, "[%d:%02d] %s", seconds / 60, seconds % 60, text));
    }

    /** A B for an even pair and B A for an odd one, so that a drift of the machine's speed favours neither. */
    public static <T> List<T> inTurn(List<T> subjects, int pair) {
        List<T> order = new ArrayList<>(subjects);
        if (pair % 2 == 1) {
            Collections.reverse(order);
        }
        return order;
    }

    /** Runs the step for each subject on a thread of its own, and waits for all. */
    static <T> void atOnce(List<T> subjects, Step<T> step) throws Exception {
        List<Callable<T>> tasks = new ArrayList<>();
        for (T subject : subjects) {
            tasks.add(() -> {
                step.run(subject);
                return subject;
            });
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<T> result : threads.invokeAll(tasks)) {
                result.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } finally {
            threads.shutdown();
        }
    }

    static void await(String what, long intervalMs, Callable<Boolean> condition) {
        try {
            Awaitility.await()
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(intervalMs))
                    .atMost(LIMIT)
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            throw new IllegalStateException("gave up after seconds=" + LIMIT.toSeconds() + " waiting for " + what, e);
        }
    }

    /** Waits for the end of a measured time. Asks less often as that time grows, which keeps it exact to 2 % or 10 ms. */
    public static void poll(String what, Callable<Boolean> condition) throws Exception {
        long startNs = System.nanoTime();
        while (!condition.call()) {
            Duration waited = Duration.ofNanos(System.nanoTime() - startNs);
            if (waited.compareTo(LIMIT) > 0) {
                throw new IllegalStateException("gave up after seconds=" + LIMIT.toSeconds() + " waiting for " + what);
            }
            letPass(Duration.ofMillis(Math.max(10, waited.toMillis() / 50)));
        }
    }

    public static double secondsSince(long startNs) {
        return (System.nanoTime() - startNs) / 1e9;
    }

    /** Lets a time pass that is part of a measurement. */
    public static void letPass(Duration time) {
        long endNs = System.nanoTime() + time.toNanos();
        for (long leftNs = time.toNanos(); leftNs > 0; leftNs = endNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }
}
