package io.gregor.dispatch.internal.filter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FilterClockTest {
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(FilterClock.TICK_MS);

    private final AtomicLong realNs = new AtomicLong();
    private final Queue<Runnable> ticks = new ArrayDeque<>();
    private final FilterClock clock = new FilterClock(realNs::get, ticks::add);

    @Test
    void followsTheRealTimeWhileItsTimerRuns() {
        long startNs = clock.getAsLong();

        tick(10);

        assertThat(clock.getAsLong() - startNs).isEqualTo(10 * TICK_NS);
    }

    @Test
    void leavesOutAPauseWhetherTheFilterOrTheTimerWakesFirst() {
        long startNs = clock.getAsLong();

        realNs.addAndGet(TimeUnit.MINUTES.toNanos(1));

        assertThat(clock.getAsLong() - startNs).isEqualTo(FilterClock.LEAD_NS);
        ticks.remove().run();
        tick(1);
        assertThat(clock.getAsLong() - startNs).isEqualTo(FilterClock.LEAD_NS + TICK_NS);
    }

    @Test
    void stopsTickingWithoutReadersAndTakesThatForNoPause() {
        clock.getAsLong();

        tick(FilterClock.IDLE_TICKS + 1);

        assertThat(ticks).isEmpty();
        realNs.addAndGet(TimeUnit.MINUTES.toNanos(1));
        assertThat(clock.getAsLong()).isEqualTo(realNs.get());
        assertThat(ticks).hasSize(1);
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            realNs.addAndGet(TICK_NS);
            ticks.remove().run();
        }
    }
}
