package com.yammer.metrics.core;

import com.yammer.metrics.stats.EWMA;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/**
 * Replaces Yammer's meter, which writes four shared counters at each mark. Every append and read marks the meters of all
 * topics. This one adds to a striped counter, and its tick passes the growth on to the averages. Shared: any thread.
 */
public class Meter implements Metered, Stoppable {
    /** The averages assume it. */
    private static final long TICK_SECONDS = 5;

    private final LongAdder marks = new LongAdder();
    private final List<EWMA> averages = List.of(EWMA.oneMinuteEWMA(), EWMA.fiveMinuteEWMA(), EWMA.fifteenMinuteEWMA());
    private final String eventType;
    private final TimeUnit rateUnit;
    private final Clock clock;
    private final long createdNs;
    private final Future<?> ticks;

    /** Owned by the tick. */
    private long averaged;

    Meter(ScheduledExecutorService ticker, String eventType, TimeUnit rateUnit, Clock clock) {
        this.eventType = eventType;
        this.rateUnit = rateUnit;
        this.clock = clock;
        createdNs = clock.tick();
        ticks = ticker.scheduleAtFixedRate(this::tick, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
    }

    /** Counts one event. */
    public void mark() {
        mark(1);
    }

    /** Counts several events. */
    public void mark(long events) {
        marks.add(events);
    }

    final void tick() {
        long growth = marks.sum() - averaged;
        averaged += growth;
        for (EWMA average : averages) {
            average.update(growth);
            average.tick();
        }
    }

    @Override
    public long count() {
        return marks.sum();
    }

    @Override
    public double meanRate() {
        return (double) count() * rateUnit.toNanos(1) / Math.max(1, clock.tick() - createdNs);
    }

    @Override
    public double oneMinuteRate() {
        return averages.get(0).rate(rateUnit);
    }

    @Override
    public double fiveMinuteRate() {
        return averages.get(1).rate(rateUnit);
    }

    @Override
    public double fifteenMinuteRate() {
        return averages.get(2).rate(rateUnit);
    }

    @Override
    public String eventType() {
        return eventType;
    }

    @Override
    public TimeUnit rateUnit() {
        return rateUnit;
    }

    @Override
    public void stop() {
        ticks.cancel(false);
    }

    @Override
    public <T> void processWith(MetricProcessor<T> processor, MetricName name, T context) throws Exception {
        processor.processMeter(name, this, context);
    }
}
