package io.gregor.transport.internal.limits;

import static java.net.StandardSocketOptions.SO_SNDBUF;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fake;
import io.gregor.testing.ManualTime;
import java.io.IOException;
import java.nio.channels.NetworkChannel;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SocketBufferBudgetTest {
    private static final int FREE = SocketBufferBudget.FALLBACK_BYTES;

    private final SocketBufferBudget budget = new SocketBufferBudget(() -> 1_000, new ManualTime());

    /** Accounts for a buffer whose size the test sets, as the kernel would. */
    private long account(AtomicInteger size, int setBytes, long heldBytes) throws IOException {
        NetworkChannel socket = Fake.of(NetworkChannel.class, (proxy, method, arguments) -> {
            if (method.getName().equals("setOption")) {
                size.set((Integer) arguments[1]);
                return proxy;
            }
            return size.get();
        });
        return budget.account(socket, SO_SNDBUF, setBytes, heldBytes);
    }

    @Test
    void aBufferThatGrowsBeyondTheBudgetGetsKafkasSizeAndKeepsWhatItMayStillHold() throws IOException {
        AtomicInteger first = new AtomicInteger(FREE + 300);
        AtomicInteger second = new AtomicInteger(FREE + 100);
        long ofFirst = account(first, -1, 0);
        long ofSecond = account(second, -1, 0);
        assertThat(budget.usedBytes()).isEqualTo(800);

        second.addAndGet(101);

        assertThat(account(second, -1, ofSecond)).isEqualTo(ofSecond);
        assertThat(second).hasValue(FREE);
        assertThat(account(first, -1, ofFirst)).isEqualTo(ofFirst);
        assertThat(first).hasValue(FREE + 300);
        assertThat(budget.fallbacks()).isOne();

        budget.release(ofFirst);
        assertThat(account(new AtomicInteger(FREE + 400), -1, 0)).isEqualTo(800);
    }

    @Test
    void aSizeThatTheOperatorHasSetNeedsNoBudget() throws IOException {
        AtomicInteger size = new AtomicInteger(1 << 20);

        assertThat(account(size, 1 << 20, 0)).isZero();
        assertThat(size).hasValue(1 << 20);
    }
}
