package io.gregor.shared.metadata;

import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.PartitionRegistration;

/**
 * What {@code gregor recover} leaves in the metadata. A recovery needs no record of its own: its log begins at the end of the copy plus
 * {@link #OFFSET_MARGIN}, so each offset tells how many recoveries lie behind the offset. Immutable.
 */
public final class Recovery {
    /** No metadata log grows this far by itself. The epochs of brokers are offsets, and so rise by this margin too. */
    public static final long OFFSET_MARGIN = 1_000_000_000_000L;

    private Recovery() {}

    /** Returns how many recoveries lie behind this offset of the metadata log. */
    public static long count(long offset) {
        return offset / OFFSET_MARGIN;
    }

    /** Returns an offset without the margins of its recoveries. */
    public static long position(long offset) {
        return offset % OFFSET_MARGIN;
    }

    /** Whether this cluster has ever been recovered. */
    public static boolean isBehind(MetadataImage image) {
        return count(image.offset()) > 0;
    }

    /** Whether a partition has had no leader since a recovery. Kafka's controller always remembers some replica that may lead. */
    public static boolean waits(PartitionRegistration partition) {
        return !partition.hasLeader()
                && partition.isr.length == 0
                && partition.elr.length == 0
                && partition.lastKnownElr.length == 0;
    }
}
