import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Assertions, and waits for a condition. Immutable. */
final class Checks {
    static final Duration LIMIT = Duration.ofMinutes(10);

    private static final Duration POLL = Duration.ofMillis(200);

    private Checks() {}

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }

    static void requireEqual(String what, Object expected, Object found) {
        require(Objects.equals(expected, found), what + "\n  must be " + expected + "\n  and is  " + found);
    }

    /** An exception of the condition means "not yet", and an error ends the wait. */
    static void await(String what, Callable<Boolean> condition) {
        long endNs = System.nanoTime() + LIMIT.toNanos();
        Exception last = null;
        while (System.nanoTime() - endNs < 0) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (Exception notYet) {
                last = notYet;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw new AssertionError("waited " + LIMIT.toSeconds() + " s for " + what, last);
    }
}
