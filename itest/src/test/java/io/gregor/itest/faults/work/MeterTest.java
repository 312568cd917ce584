package io.gregor.itest.faults.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.faults.Workload;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MeterTest {
    @Test
    void keepsEachSecondAlsoWithoutEvents() {
        AtomicLong nowMs = new AtomicLong(1_500);
        Meter meter = new Meter(nowMs::get);

        IntStream.range(0, 100).forEach(index -> meter.acknowledged(100 - index));
        meter.read(7);
        nowMs.set(3_000);
        meter.error();

        assertThat(meter.seconds())
                .containsExactly(
                        new Workload.Second(1_000, 100, 7, 0, 50, 99, 100),
                        new Workload.Second(2_000, 0, 0, 0, 0, 0, 0),
                        new Workload.Second(3_000, 0, 0, 1, 0, 0, 0));
    }
}
