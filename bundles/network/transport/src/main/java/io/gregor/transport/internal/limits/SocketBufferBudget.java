package io.gregor.transport.internal.limits;

import com.sun.management.OperatingSystemMXBean;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.time.LogPause;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.SocketOption;
import java.nio.channels.NetworkChannel;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.kafka.common.utils.Time;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the memory that the kernel adds to the socket buffers of a role. A client that stops reading keeps its buffer full, and
 * once all TCP memory is taken, the kernel starves every connection of the machine. Java cannot see how full a buffer is, so it
 * counts with its size until its connection closes. Shared: any thread.
 */
public final class SocketBufferBudget {
    /** Kafka's default. Each buffer may have this size, and gets it for good if it grows beyond the budget. */
    static final int FALLBACK_BYTES = 102_400;

    /** Linux reserves twice the size that Java reports. */
    private static final int KERNEL_FACTOR = 2;

    /** Linux begins to hold TCP back at a 16th of the memory. */
    private static final int SHARE_OF_MEMORY = 64;

    private static final Logger LOGGER = LoggerFactory.getLogger(SocketBufferBudget.class);

    private final LongSupplier configuredBytes;
    private final LogPause logPause;
    private final AtomicLong usedBytes = new AtomicLong();
    private final AtomicLong fallbacks = new AtomicLong();

    /** Loaded with the first large buffer, because the JDK's management classes would slow a start. */
    private static final class Machine {
        static final long MEMORY_BYTES =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    /** @param configuredBytes the current value of {@code gregor.socket.buffers.max.bytes} */
    public SocketBufferBudget(LongSupplier configuredBytes, Time time) {
        this.configuredBytes = configuredBytes;
        this.logPause = new LogPause(Duration.ofMinutes(10), time::nanoseconds);
    }

    /**
     * Counts what a buffer has grown by, or else fixes its size.
     *
     * @param setBytes the size that the operator has set, which needs no budget; negative if there is none
     * @param heldBytes the previous result for this buffer, at first 0
     * @return what the buffer now holds of the budget, for {@link #release}
     */
    public long account(NetworkChannel socket, SocketOption<Integer> buffer, int setBytes, long heldBytes)
            throws IOException {
        int freeBytes = Math.max(setBytes, FALLBACK_BYTES);
        long moreBytes = KERNEL_FACTOR * ((long) socket.getOption(buffer) - freeBytes) - heldBytes;
        if (moreBytes <= 0) {
            return heldBytes;
        }
        long limitBytes = limitBytes();
        long before = usedBytes.getAndUpdate(used -> used + moreBytes <= limitBytes ? used + moreBytes : used);
        if (before + moreBytes <= limitBytes) {
            return heldBytes + moreBytes;
        }
        socket.setOption(buffer, freeBytes);
        long count = fallbacks.incrementAndGet();
        if (logPause.isDue()) {
            LOGGER.info(
                    "further socket buffers get a fixed size, because the others use up {}={}: sizeBytes={} fixedSinceStart={}",
                    GregorConfigs.SOCKET_BUFFERS_MAX_BYTES_CONFIG,
                    limitBytes,
                    freeBytes,
                    count);
        }
        return heldBytes;
    }

    /** Gives back what the buffers of a closed connection have held. */
    public void release(long heldBytes) {
        usedBytes.addAndGet(-heldBytes);
    }

    private long limitBytes() {
        long configured = configuredBytes.getAsLong();
        return configured >= 0 ? configured : Machine.MEMORY_BYTES / SHARE_OF_MEMORY;
    }

    public long usedBytes() {
        return usedBytes.get();
    }

    /** How many buffers have got a fixed size since the start. */
    public long fallbacks() {
        return fallbacks.get();
    }
}
