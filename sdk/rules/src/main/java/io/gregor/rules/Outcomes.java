package io.gregor.rules;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.api.shell.StatusLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;

/**
 * Finds the subjects, such as the clients of a topic, that keep failing at a rule on this node. A subject fails once it has
 * 20 failures that successes have not made up for, and the first of them is five seconds old. That ends when successes make
 * up for them, when the rules change, or two minutes after the last failure.
 *
 * <p>Clients choose their ids, so it holds at most 5,000 subjects, each for eight days after its last outcome. When it is
 * full, those that were seen for less than an hour make room, so a flood does not push out a nightly job. Shared: any thread.
 *
 * @param <K> the subject, which must be of a bounded size
 */
public final class Outcomes<K> {
    static final int MAX_SUBJECTS = 5_000;

    /** If every second record is bad, this many in a row are one in a million. */
    private static final int ENOUGH = 20;

    /** However long a subject has failed, a few successes make up for it. */
    private static final int MAX_DEBT = 200;

    private static final long PATIENCE_MS = 5_000;
    private static final long QUIET_MS = TimeUnit.MINUTES.toMillis(2);
    private static final long REGULAR_MS = TimeUnit.HOURS.toMillis(1);
    private static final long MEMORY_MS = TimeUnit.DAYS.toMillis(8);

    private final int failuresPerSuccess;
    private final LongSupplier clockMs;
    private final Map<K, History> histories = new ConcurrentHashMap<>();

    /**
     * A subject that keeps failing. Immutable.
     *
     * @param <K> its type
     * @param subject as it was added
     * @param rule the rule of its last failure
     * @param workedMs its last success before the failures; 0 if this node has seen none
     * @param failedMs its first failure after that
     * @param hasPassedTheseRules whether the rules were the present ones at that success
     */
    public record Failing<K>(K subject, String rule, long workedMs, long failedMs, boolean hasPassedTheseRules) {
        /** Adds the onset to a line. Rules that the subject has passed are not the cause, however recently they changed. */
        public StatusLine blame(StatusLine line, String... keys) {
            return hasPassedTheseRules ? line : line.withOnset(workedMs, failedMs, keys);
        }
    }

    private Outcomes(int failuresPerSuccess, LongSupplier clockMs) {
        this.failuresPerSuccess = failuresPerSuccess;
        this.clockMs = clockMs;
    }

    /** Finds the subjects without any success. The clock gives milliseconds since the epoch. */
    public static <K> Outcomes<K> onlyFailing(LongSupplier clockMs) {
        return new Outcomes<>(Integer.MAX_VALUE, clockMs);
    }

    /** Finds the subjects with more than nine failures for each success. */
    public static <K> Outcomes<K> nearlyAlwaysFailing(LongSupplier clockMs) {
        return new Outcomes<>(9, clockMs);
    }

    /** Whether it remembers the subject. */
    public boolean knows(K subject) {
        return histories.containsKey(subject);
    }

    /**
     * Notes the outcomes of a batch or a request.
     *
     * @param version a hash of the rules that have decided
     * @param rule names the one behind the failures
     */
    public void add(K subject, int version, String rule, int successes, int failures) {
        long nowMs = clockMs.getAsLong();
        History history = histories.get(subject);
        if (history == null && histories.size() < MAX_SUBJECTS) {
            history = histories.computeIfAbsent(subject, first -> new History(nowMs));
        }
        if (history != null && (successes > 0 || failures > 0)) {
            history.add(nowMs, version, rule, failures - (long) successes * failuresPerSuccess);
        }
    }

    /**
     * Returns the subjects that fail now, and forgets old ones.
     *
     * @param version gives the present hash of the rules of a subject that has failed
     */
    public List<Failing<K>> failing(ToIntFunction<K> version) {
        long nowMs = clockMs.getAsLong();
        boolean isFull = histories.size() >= MAX_SUBJECTS;
        histories.values().removeIf(history -> history.isDispensable(nowMs, isFull));
        List<Failing<K>> found = new ArrayList<>();
        histories.forEach((subject, history) -> {
            if (history.hasFailures()) {
                history.judge(subject, nowMs, version.applyAsInt(subject)).ifPresent(found::add);
            }
        });
        return found;
    }

    /** The outcomes of one subject. Shared: any thread. */
    private static final class History {
        private final long firstMs;

        @GuardedBy("this")
        private long lastMs;

        @GuardedBy("this")
        private long workedMs;

        @GuardedBy("this")
        private int workedVersion;

        /** The failures that no success has made up for. The next four fields are about those. */
        @GuardedBy("this")
        private long debt;

        @GuardedBy("this")
        private long failedMs;

        @GuardedBy("this")
        private long lastFailedMs;

        @GuardedBy("this")
        private int failedVersion;

        @GuardedBy("this")
        private String rule = "";

        History(long nowMs) {
            firstMs = nowMs;
            lastMs = nowMs;
        }

        synchronized void add(long nowMs, int version, String failedAt, long balance) {
            boolean isOver = version != failedVersion || (balance < 0 && nowMs - lastFailedMs >= QUIET_MS);
            long before = isOver ? 0 : debt;
            debt = Math.max(0, Math.min(MAX_DEBT, before + balance));
            lastMs = nowMs;
            if (debt == 0) {
                workedMs = nowMs;
                workedVersion = version;
            } else if (balance > 0) {
                failedMs = before == 0 ? nowMs : failedMs;
                lastFailedMs = nowMs;
                failedVersion = version;
                rule = failedAt;
            }
        }

        synchronized boolean hasFailures() {
            return debt > 0;
        }

        synchronized <K> Optional<Failing<K>> judge(K subject, long nowMs, int version) {
            debt = version == failedVersion ? debt : 0;
            return debt >= ENOUGH && nowMs - failedMs >= PATIENCE_MS && nowMs - lastFailedMs < QUIET_MS
                    ? Optional.of(
                            new Failing<>(subject, rule, workedMs, failedMs, workedMs > 0 && workedVersion == version))
                    : Optional.empty();
        }

        synchronized boolean isDispensable(long nowMs, boolean isFull) {
            return nowMs - lastMs > (isFull && lastMs - firstMs < REGULAR_MS ? QUIET_MS : MEMORY_MS);
        }
    }
}
