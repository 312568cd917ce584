package io.gregor.console.internal.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeartbeatsTest {
    private final AtomicLong nowNs = new AtomicLong();
    private final Heartbeats heartbeats = new Heartbeats(nowNs::get);

    @Test
    void onlyItsOwnRequestsKeepAClientAlive() {
        try (Heartbeats.Client living = heartbeats.watch("living");
                Heartbeats.Client killed = heartbeats.watch("killed")) {
            nowNs.addAndGet(Heartbeats.LIMIT.toNanos());
            heartbeats.hear("living");
            nowNs.incrementAndGet();

            assertThat(living.isSilent()).isFalse();
            assertThat(killed.isSilent()).isTrue();
        }
    }
}
