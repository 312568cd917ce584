package io.gregor.itest.faults.work;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.common.KafkaException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Waits that report their outcome instead of throwing. Immutable. */
final class Patience {
    static final Duration LIMIT = Duration.ofMinutes(1);

    private Patience() {}

    /** Returns whether the condition came true. A {@link KafkaException} counts as false. */
    static boolean until(Duration limit, BooleanSupplier condition) {
        try {
            Awaitility.await()
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .ignoreExceptionsInstanceOf(KafkaException.class)
                    .pollDelay(Duration.ZERO)
                    .atMost(Duration.ofMillis(Math.max(1, limit.toMillis())))
                    .until(condition::getAsBoolean);
            return true;
        } catch (ConditionTimeoutException late) {
            return false;
        }
    }

    /** Waits until nothing is left, for as long as the amount falls within each minute. */
    static void untilNone(LongSupplier left) {
        AtomicLong least = new AtomicLong(Long.MAX_VALUE);
        boolean isFalling = true;
        while (isFalling && least.get() > 0) {
            long before = least.get();
            isFalling = until(LIMIT, () -> least.accumulateAndGet(left.getAsLong(), Math::min) < before);
        }
    }
}
