package io.gregor.transport.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SpareTimeTest {
    private static final long US = 1_000;
    private static final long MS = 1_000_000;

    private long nowNs = -5 * MS;
    private long cpuNs;
    private final SpareTime spare = new SpareTime(nowNs, () -> cpuNs);

    @Test
    void roundHasAMillisecond() {
        serve("a", 900 * US);
        assertThat(spare.isAvailable(nowNs)).isTrue();

        serve("b", 100 * US);
        assertThat(spare.isAvailable(nowNs)).isFalse();

        spare.beginRound();
        assertThat(spare.isAvailable(nowNs)).isTrue();
    }

    @Test
    void processorThatFillsACoreWithSeveralConnectionsPauses() {
        serveForAWindow(1, "a", "b");

        assertThat(spare.isAvailable(nowNs)).isFalse();
        assertThat(spare.isAvailable(nowNs + 2_000 * MS)).isTrue();
    }

    @Test
    void processorThatWaitsForACoreGoesOn() {
        serveForAWindow(0.5, "a", "b");

        assertThat(spare.isAvailable(nowNs)).isTrue();
    }

    @Test
    void singleConnectionGainsNothingFromHandlerThreads() {
        serveForAWindow(0.5, "a");
        serveForAWindow(1, "a");

        assertThat(spare.isAvailable(nowNs)).isTrue();
    }

    private void serveForAWindow(double coreShare, String... connections) {
        for (int request = 0; request < 1_000; request++) {
            cpuNs += (long) (coreShare * 100 * US);
            serve(connections[request % connections.length], 100 * US);
            spare.beginRound();
        }
    }

    private void serve(String connection, long ns) {
        nowNs += ns;
        spare.spent(connection, nowNs - ns, nowNs);
    }
}
