package io.gregor.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class OccasionallyTest {
    private final AtomicLong nowMs = new AtomicLong();
    private final Occasionally lines = new Occasionally(nowMs::get);

    @Test
    void eachSubjectIsDueOnceAMinute() {
        assertThat(lines.isDue("orders")).isTrue();
        nowMs.addAndGet(59_999);
        assertThat(lines.isDue("orders")).isFalse();
        assertThat(lines.isDue("payments")).isTrue();
        nowMs.incrementAndGet();
        assertThat(lines.isDue("orders")).isTrue();
        assertThat(lines.isDue("payments")).isFalse();
    }
}
