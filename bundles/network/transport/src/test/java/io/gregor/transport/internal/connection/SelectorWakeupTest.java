package io.gregor.transport.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SelectorWakeupTest {
    private final AtomicInteger alarms = new AtomicInteger();
    private final SelectorWakeup wakeUp = new SelectorWakeup(alarms::incrementAndGet);

    @Test
    void doesNotWakeAThreadThatIsAwake() {
        wakeUp.call();
        wakeUp.announceSleep();
        wakeUp.awake();
        wakeUp.call();
        assertThat(alarms).hasValue(0);
    }

    @Test
    void wakesASleeperOnce() {
        wakeUp.announceSleep();
        wakeUp.call();
        wakeUp.call();
        assertThat(alarms).hasValue(1);
    }
}
