package io.gregor.internal.resident.node;

import io.gregor.internal.node.HeapShare;
import io.gregor.internal.node.HeapShares;
import java.util.concurrent.atomic.AtomicLongArray;
import org.apache.kafka.common.config.AbstractConfig;

/**
 * Holds the bounds in effect. It stays registered while the node bundle is replaced, because the coordinators would stop
 * with it, outside any pause. Shared: any thread.
 */
public final class HeapBounds implements HeapShares {
    private final AtomicLongArray maxBytes = new AtomicLongArray(HeapShare.values().length);

    /** Starts with the bounds under these settings. */
    public HeapBounds(AbstractConfig values) {
        apply(values);
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // an index, as in EnumMap
    public long maxBytes(HeapShare share) {
        return maxBytes.get(share.ordinal());
    }

    /** Puts the bounds under these settings into effect. */
    public void apply(AbstractConfig values) {
        HeapShare[] shares = HeapShare.values();
        for (int i = 0; i < shares.length; i++) {
            maxBytes.set(i, shares[i].maxBytes(values, Runtime.getRuntime().maxMemory()));
        }
    }
}
