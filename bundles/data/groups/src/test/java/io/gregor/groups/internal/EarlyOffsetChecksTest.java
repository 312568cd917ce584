package io.gregor.groups.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EarlyOffsetChecksTest {
    private final List<CompletableFuture<Void>> begun = new ArrayList<>();
    private long retentionMs = 1000;
    private long intervalMs = 60_000;
    private boolean isScarce;
    private final EarlyOffsetChecks checks =
            new EarlyOffsetChecks(() -> retentionMs, () -> intervalMs, () -> isScarce, () -> {
                CompletableFuture<Void> check = new CompletableFuture<>();
                begun.add(check);
                return check;
            });

    @Test
    void aLoweredRetentionIsAppliedOnceAndARaisedOneNeedsNoCheck() {
        retentionMs = 9000;
        tick(20);
        assertThat(begun).isEmpty();

        retentionMs = 2000;
        tick(1);
        begun.get(0).complete(null);
        tick(20);

        assertThat(begun).hasSize(1);
    }

    @Test
    void whileRoomIsScarceOneCheckFollowsTheOther() {
        isScarce = true;
        tick(20);
        assertThat(begun).hasSize(1);

        begun.get(0).complete(null);
        tick(6);

        assertThat(begun).hasSize(2);
    }

    @Test
    void aLoweredIntervalHoldsAtOnceUntilTheCoordinatorHasTakenItOver() {
        intervalMs = 10_000;
        for (int i = 0; i < 30; i++) {
            tick(1);
            begun.forEach(check -> check.complete(null));
        }

        assertThat(begun).hasSize(4);
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            checks.tick();
        }
    }
}
