package com.yammer.metrics.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MeterTest {
    @Test
    void eachMarkEntersTheRatesOnceAndThenDecays() {
        AtomicLong nowNs = new AtomicLong();
        MetricsRegistry registry = new MetricsRegistry(new Clock() {
            @Override
            public long tick() {
                return nowNs.get();
            }
        });
        Meter meter = registry.newMeter(MeterTest.class, "name", "bytes", TimeUnit.SECONDS);
        meter.stop();
        registry.shutdown();
        assertThat(meter.meanRate()).isZero();

        meter.mark(64);
        meter.mark();
        for (int tick = 0; tick < 13; tick++) {
            nowNs.addAndGet(TimeUnit.SECONDS.toNanos(5));
            meter.tick();
        }

        assertThat(meter.count()).isEqualTo(65);
        assertThat(meter.meanRate()).isEqualTo(1);
        assertThat(meter.oneMinuteRate()).isCloseTo(13 * Math.exp(-1), within(1e-9));
        assertThat(meter.fiveMinuteRate()).isCloseTo(13 * Math.exp(-1 / 5.0), within(1e-9));
        assertThat(meter.fifteenMinuteRate()).isCloseTo(13 * Math.exp(-1 / 15.0), within(1e-9));
    }
}
