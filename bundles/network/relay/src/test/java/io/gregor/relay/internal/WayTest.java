package io.gregor.relay.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.ManualTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WayTest {
    private static final InetSocketAddress FIRST = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final InetSocketAddress MOVED = new InetSocketAddress(InetAddress.getLoopbackAddress(), 2);

    private final ManualTime time = new ManualTime();
    private final List<CompletableFuture<InetSocketAddress>> lookUps = new ArrayList<>();
    private InetSocketAddress open = FIRST;
    private final Way way = new Way(
            () -> {
                lookUps.add(new CompletableFuture<>());
                return lookUps.get(lookUps.size() - 1);
            },
            address -> address.equals(open)
                    ? CompletableFuture.completedFuture(address)
                    : CompletableFuture.failedFuture(new IOException("refused")),
            time);

    @Test
    void manyClientsCauseOneCallAndAMovedPortOneMore() {
        List<CompletableFuture<InetSocketAddress>> waiting =
                Stream.generate(way::address).limit(100).toList();
        lookUps.get(0).complete(FIRST);
        time.sleep(Way.RETEST_MS);
        assertThat(waiting).allSatisfy(address -> assertThat(address).isCompletedWithValue(FIRST));
        assertThat(way.test()).isCompletedWithValue(FIRST);
        assertThat(lookUps).hasSize(1);

        open = MOVED;
        time.sleep(Way.RETEST_MS);
        CompletableFuture<InetSocketAddress> next = way.test();
        lookUps.get(1).complete(MOVED);

        assertThat(next).isCompletedWithValue(MOVED);
        assertThat(way.address()).isCompletedWithValue(MOVED);
    }

    @Test
    void onlyTheFirstClientsWaitForASilentBroker() {
        CompletableFuture<InetSocketAddress> first = way.address();
        time.sleep(Way.REPORTED_AFTER_MS);
        lookUps.get(0).completeExceptionally(new IOException("silent"));
        time.sleep(Way.RETEST_MS);

        assertThat(first).isCompletedExceptionally();
        assertThat(way.address()).isCompletedExceptionally();
        assertThat(way.problem()).contains("silent");

        lookUps.get(1).complete(FIRST);
        assertThat(way.address()).isCompletedWithValue(FIRST);
        assertThat(way.problem()).isEmpty();
    }

    @Test
    void aShortFailureIsNotReported() {
        var unused = way.test();
        lookUps.get(0).complete(MOVED);
        assertThat(way.problem()).isEmpty();

        time.sleep(Way.REPORTED_AFTER_MS);
        unused = way.test();
        lookUps.get(1).complete(MOVED);
        assertThat(way.problem()).contains("refused");
    }
}
