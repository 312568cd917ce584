package io.gregor.transport.internal.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testing.Fake;
import io.gregor.testing.ManualTime;
import java.io.IOException;
import java.nio.channels.NetworkChannel;
import org.junit.jupiter.api.Test;

class SocketBuffersTest {
    private static final int FREE = SocketBufferBudget.FALLBACK_BYTES;
    private static final int MIB = 1 << 20;

    private final SocketBufferBudget budget = new SocketBufferBudget(() -> 64 * MIB, new ManualTime());
    private int size = FREE;
    private int looks;
    private final SocketBuffers buffers =
            new SocketBuffers(budget, Fake.of(NetworkChannel.class, (proxy, method, arguments) -> {
                looks++;
                return size;
            }));

    private void read(int bytes) throws IOException {
        for (int done = 0; done < bytes; done += 1024) {
            buffers.accountRead(1024, -1);
        }
    }

    @Test
    void theFirstGrowthCountsAfterOneLargeTransfer() throws IOException {
        size = FREE + MIB;

        read(SocketBuffers.LARGE_BYTES - 1024);
        assertThat(looks).isZero();

        read(1024);
        assertThat(budget.usedBytes()).isEqualTo(2 * MIB);
    }

    @Test
    void aGrownBufferCostsFewSystemCallsAndItsFurtherGrowthCounts() throws IOException {
        size = FREE + 4 * MIB;
        read(SocketBuffers.LARGE_BYTES);
        looks = 0;

        read(8 * MIB);
        assertThat(looks).isEqualTo(8);

        size = FREE + 8 * MIB;
        read(MIB);
        assertThat(budget.usedBytes()).isEqualTo(16 * MIB);
    }
}
