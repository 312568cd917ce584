package io.gregor.replication.internal.damage;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import org.apache.kafka.common.TopicPartition;

/**
 * Notices reads that may have met damage, for the {@link Healer} to look at. Fetches leave by {@code transferTo}, so the
 * broker does not see their bytes. But a reader that gets a bad batch asks for the same offset again, and that costs one
 * array access to notice. Shared: any thread.
 */
public final class SuspectReads {
    private static final int SLOT_BITS = 12;
    private static final int TICK_BITS = 20;
    private static final long TICK_MASK = (1L << TICK_BITS) - 1;
    private static final long TICK_MS = 256;
    private static final int REPEATED_TICKS = 3;
    private static final int KEPT_TICKS = 12;
    private static final int MAX_REPEATED = 8;
    private static final int MAX_FAILED = 64;

    /**
     * A sample of recent reads: a hash of partition and offset, and the time. A slot keeps its read for some seconds, so
     * that a repeat is seen on a busy broker too. A race loses a sample, nothing else.
     */
    private final AtomicLongArray recent = new AtomicLongArray(1 << SLOT_BITS);

    /** When this is full, a suspect is dropped; its reader comes again. */
    private final Map<TopicPartition, Long> suspects = new ConcurrentHashMap<>();

    /** Called when records are sent. */
    public void served(TopicPartition partition, long offset, long nowMs) {
        long hash = (offset + ((long) partition.hashCode() << Integer.SIZE)) * 0x9E3779B97F4A7C15L;
        int slot = (int) (hash >>> (Long.SIZE - SLOT_BITS));
        long tick = (nowMs / TICK_MS) & TICK_MASK;
        long known = recent.getOpaque(slot);
        boolean isSame = ((known ^ hash) & ~TICK_MASK) == 0;
        if (known == 0 || ((tick - known) & TICK_MASK) >= (isSame ? REPEATED_TICKS : KEPT_TICKS)) {
            recent.setOpaque(slot, (hash & ~TICK_MASK) | tick);
            if (isSame && suspects.size() < MAX_REPEATED) {
                suspects.putIfAbsent(partition, offset);
            }
        }
    }

    /** Called when a read has met a broken batch header. */
    public void failed(TopicPartition partition, long offset) {
        if (suspects.size() < MAX_FAILED) {
            suspects.put(partition, offset);
        }
    }

    /** Removes and returns the suspect offsets. */
    Map<TopicPartition, Long> take() {
        Map<TopicPartition, Long> taken = Map.copyOf(suspects);
        taken.forEach(suspects::remove);
        return taken;
    }
}
