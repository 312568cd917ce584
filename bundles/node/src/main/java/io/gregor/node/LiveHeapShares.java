package io.gregor.node;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.room.HeapShare;
import io.gregor.internal.room.HeapShares;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Owns the keys of the {@link HeapShare}s. Shared: any thread; changes come from the reconfiguration thread. */
@Component(
        immediate = true,
        service = {HeapShares.class, NodeReconfigurable.class})
public final class LiveHeapShares implements HeapShares, NodeReconfigurable {
    private final AtomicLongArray maxBytes = new AtomicLongArray(HeapShare.values().length);

    /** Starts with the node's startup configuration. */
    @Activate
    public LiveHeapShares(@Reference NodeConfig start) {
        apply(start);
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // an index, as in EnumMap
    public long maxBytes(HeapShare share) {
        return maxBytes.get(share.ordinal());
    }

    @Override
    public boolean owns(String key) {
        return Arrays.stream(HeapShare.values()).anyMatch(share -> share.key().equals(key));
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        return PreparedChange.of(() -> apply(change.after()));
    }

    private void apply(NodeConfig config) {
        HeapShare[] shares = HeapShare.values();
        for (int i = 0; i < shares.length; i++) {
            maxBytes.set(
                    i, shares[i].maxBytes(config.values(), Runtime.getRuntime().maxMemory()));
        }
    }
}
