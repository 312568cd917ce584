package io.gregor.itest.faults.changes;

import io.gregor.itest.faults.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;

/**
 * Owned by the thread of the changes. Carries a change through faults: a step is repeated until it succeeds, so it
 * must be idempotent. Only a recent fault excuses a refusal.
 */
public final class Steps {
    /** How long a cluster may take to heal, and a step on a healthy cluster. */
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private static final Duration HOLD = Duration.ofSeconds(2);

    public interface Step {
        void run() throws Exception;
    }

    private final Supplier<Duration> calmFor;
    private final Time time;
    private final List<String> repeated = new ArrayList<>();

    Steps(Supplier<Duration> calmFor, Time time) {
        this.calmFor = calmFor;
        this.time = time;
    }

    /** For a fault that has the cluster to itself. No other fault excuses a delay, so each wait ends after a minute. */
    public static Steps withinAFault() {
        return new Steps(() -> LIMIT, Time.SYSTEM);
    }

    /** Makes a change, and returns its line for the time line. */
    String change(Supplier<String> change) {
        repeated.clear();
        String detail = change.get();
        return repeated.isEmpty() ? detail : detail + "; repeated: " + String.join("; ", repeated);
    }

    /** Gives an order, which a healthy cluster must accept the first time. */
    void order(String what, Step step) {
        repeat(what, step, beginMs -> isHealthySince(beginMs) || isOverdue(beginMs))
                .ifPresent(failure -> repeated.add(what + " (" + reason(failure) + ")"));
    }

    /** Waits until an assertion holds. */
    public void await(String what, Step assertion) {
        repeat(what, assertion, this::isOverdue);
    }

    /** Waits for a copy, whose size grows with the run. The minute begins anew whenever less is left than just before. */
    void awaitCopy(String what, LongSupplier left, Step assertion) {
        AtomicLong before = new AtomicLong(Long.MAX_VALUE);
        AtomicLong advancedMs = new AtomicLong(nowMs());
        Step step = () -> {
            long now = left.getAsLong();
            if (now < before.getAndSet(now)) {
                advancedMs.set(nowMs());
            }
            assertion.run();
        };
        repeat(what, step, beginMs -> isOverdue(advancedMs.get()));
    }

    void awaitOnAll(List<Node> nodes, String what, Consumer<Node> assertion) {
        nodes.forEach(node -> await(what + " on node " + node.id(), () -> assertion.accept(node)));
    }

    public <T> T read(String what, Callable<T> question) {
        AtomicReference<T> response = new AtomicReference<>();
        await(what, () -> response.set(question.call()));
        return response.get();
    }

    /** Lets the clients work with the present state. */
    void hold() {
        time.sleep(HOLD.toMillis());
    }

    long nowMs() {
        return time.hiResClockMs();
    }

    boolean isHealthySince(long beginMs) {
        return calmFor.get().compareTo(LIMIT.plusMillis(nowMs() - beginMs)) >= 0;
    }

    private boolean isOverdue(long beginMs) {
        return nowMs() - beginMs >= LIMIT.toMillis() && calmFor.get().compareTo(LIMIT) >= 0;
    }

    /** Returns the last failure before the success. */
    private Optional<Throwable> repeat(String what, Step step, LongPredicate isFinal) {
        long beginMs = nowMs();
        Optional<Throwable> last = Optional.empty();
        for (long pauseMs = 100; ; pauseMs = Math.min(2 * pauseMs, 1000)) {
            try {
                step.run();
                return last;
            } catch (Exception | AssertionError failure) {
                if (Thread.currentThread().isInterrupted() || isFinal.test(beginMs)) {
                    throw new IllegalStateException(what + ": " + reason(failure), failure);
                }
                last = Optional.of(failure);
            }
            time.sleep(pauseMs);
        }
    }

    private static String reason(Throwable failure) {
        return Objects.toString(failure.getMessage(), failure.toString())
                .strip()
                .replaceAll("\\s+", " ");
    }
}
