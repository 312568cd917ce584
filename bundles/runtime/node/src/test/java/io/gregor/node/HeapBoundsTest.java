package io.gregor.node;

import static io.gregor.internal.node.HeapShare.GROUPS;
import static io.gregor.internal.node.HeapShare.LAG_METRICS;
import static io.gregor.internal.node.HeapShare.PRODUCERS;
import static io.gregor.internal.node.HeapShare.TRANSACTIONAL_IDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.node.HeapBudget;
import io.gregor.internal.node.HeapShare;
import io.gregor.internal.resident.node.HeapBounds;
import io.gregor.testing.FakeNodeConfig;
import io.gregor.testing.ManualTime;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The budget of the default heap, on a broker of a cluster. */
class HeapBoundsTest {
    private static final long MIB = 1 << 20;
    private static final long HEAP = 1024 * MIB;

    private final ManualTime time = new ManualTime();
    private final HeapBounds bounds = new HeapBounds(FakeNodeConfig.of().values(), HEAP, true, time);

    @Test
    void aWeekOfAFlinkJobFitsAndIsReported() {
        hold(TRANSACTIONAL_IDS, 483_840 * 500L);
        hold(PRODUCERS, 829_440 * 300L);

        assertThat(bounds.bound(TRANSACTIONAL_IDS).limitBytes()).isGreaterThan(483_840 * 500L);
        assertThat(bounds.bound(PRODUCERS).limitBytes()).isGreaterThan(829_440 * 300L);
        assertThat(bounds.warnings()).hasSize(2).allMatch(line -> line.matches(".* 8[34] % full.*POOLING.*-Xmx"));
    }

    @Test
    void theShareThatFillsTheBudgetIsStoppedAlone() {
        hold(GROUPS, 50 * MIB);
        assertThat(bounds.warnings()).isEmpty();
        HeapBudget.Bound full = fill(PRODUCERS);

        assertThat(full.limitBytes()).isEqualTo(bounds.budgetBytes() - 50 * MIB);
        assertThat(bounds.bound(GROUPS).limitBytes()).isGreaterThan(70 * MIB);
        assertThat(bounds.bound(TRANSACTIONAL_IDS).limitBytes()).isGreaterThan(20 * MIB);
        assertThat(bounds.maxBytes(LAG_METRICS)).isBetween(20 * MIB, 30 * MIB);
    }

    @Test
    void aRunawayMeetsItsLimitBeforeALargerSteadyShare() {
        hold(PRODUCERS, 500 * MIB);

        long runaway = runAway(GROUPS, 0);

        assertThat(runaway).isBetween(60 * MIB, 61 * MIB);
        assertThat(bounds.bound(PRODUCERS).limitBytes()).isGreaterThan(520 * MIB);
        assertThat(bounds.warning(GROUPS).orElseThrow()).contains("is full", PRODUCERS.what() + " take bytes=");
        assertThat(bounds.warning(PRODUCERS).orElseThrow())
                .contains("99 % full")
                .doesNotContain("the same budget");
    }

    @Test
    void aRunawayDoesNotGetTheRoomThatASteadyShareNeedsAgainAfterAnExpiry() {
        hold(PRODUCERS, 500 * MIB);
        long runaway = runAway(GROUPS, 0);

        for (int check = 0; check < 5; check++) {
            hold(PRODUCERS, 400 * MIB);
            assertThat(runAway(GROUPS, runaway)).isEqualTo(runaway);
            time.advanceMs(600_000);
            hold(PRODUCERS, 500 * MIB);
            assertThat(bounds.bound(PRODUCERS).limitBytes()).isGreaterThan(500 * MIB);
        }

        hold(PRODUCERS, 400 * MIB);
        time.advanceMs(1_400_000);
        assertThat(runAway(GROUPS, runaway)).isEqualTo(runaway + 100 * MIB);
    }

    @Test
    void whatWasLoadedIsNotGrowthAndIsReportedWithoutAClient() {
        hold(GROUPS, 70 * MIB);
        bounds.draw(TRANSACTIONAL_IDS, new Loaded(500 * MIB));

        assertThat(bounds.bound(TRANSACTIONAL_IDS).limitBytes()).isBetween(505 * MIB, 510 * MIB);
        assertThat(bounds.warning(TRANSACTIONAL_IDS).orElseThrow())
                .contains("; bytes=" + 500 * MIB + " are from before the start");
    }

    private record Loaded(long bytes) implements HeapBudget.Source {
        @Override
        public long inheritedBytes() {
            return bytes;
        }
    }

    private long runAway(HeapShare share, long fromBytes) {
        long bytes = fromBytes;
        while (bytes < bounds.bound(share).limitBytes()) {
            bytes += MIB;
            hold(share, bytes);
        }
        return bytes;
    }

    @Test
    void aCoordinatorGetsTheWholeBudgetAndLearnsWhenItCouldNotStandInForAnother() {
        hold(GROUPS, 470 * MIB);
        assertThat(bounds.warning(GROUPS).orElseThrow()).doesNotContain("three brokers");

        hold(GROUPS, 490 * MIB);
        assertThat(bounds.bound(GROUPS).limitBytes()).isEqualTo(bounds.budgetBytes());
        assertThat(bounds.warning(GROUPS).orElseThrow()).contains("if one of three brokers stops");

        set(Map.of("offsets.topic.replication.factor", "1", "transaction.state.log.replication.factor", "1"));
        assertThat(bounds.warning(GROUPS).orElseThrow()).doesNotContain("three brokers");
    }

    @Test
    void aKeyHoldsWhateverTheOthersTake() {
        set(Map.of(GROUPS.key(), "1000"));
        hold(GROUPS, 500);
        hold(PRODUCERS, HEAP);

        assertThat(bounds.bound(GROUPS)).isEqualTo(new HeapBudget.Bound(800, 200, 1000));
        assertThat(bounds.warning(GROUPS).orElseThrow()).contains("62 % full").endsWith(GROUPS.key());
        assertThat(bounds.bound(TRANSACTIONAL_IDS).limitBytes()).isEqualTo(HEAP / 40);
    }

    @Test
    void logsAndLongReferencesComeOffTheBudgetButLeaveSome() {
        assertThat(bounds.budgetBytes() / MIB).isEqualTo(560);
        assertThat(new HeapBounds(FakeNodeConfig.of().values(), HEAP, false).budgetBytes() / MIB)
                .isEqualTo(321);
        bounds.logs(10_000);
        assertThat(bounds.budgetBytes() / MIB).isEqualTo(389);
        bounds.logs(40_000);
        assertThat(bounds.budgetBytes() / MIB).isEqualTo(255);
    }

    @Test
    void aShareCountsWhileItsBundleIsReplaced() {
        AtomicLong size = new AtomicLong(MIB);
        hold(PRODUCERS, 2 * MIB);

        bounds.draw(GROUPS, size::get).run();
        size.set(0);

        assertThat(bounds.bound(PRODUCERS).limitBytes()).isEqualTo(bounds.budgetBytes() - MIB);
    }

    private HeapBudget.Bound fill(HeapShare share) {
        hold(share, HEAP / 3);
        HeapBudget.Bound bound = bounds.bound(share);
        hold(share, bound.limitBytes() + bound.reserveBytes());
        return bound;
    }

    private void hold(HeapShare share, long bytes) {
        bounds.draw(share, () -> bytes);
    }

    private void set(Map<String, String> values) {
        bounds.apply(FakeNodeConfig.of(values).values());
    }
}
