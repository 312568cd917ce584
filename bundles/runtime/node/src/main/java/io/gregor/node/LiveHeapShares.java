package io.gregor.node;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.HeapShare;
import io.gregor.internal.resident.node.HeapBounds;
import java.util.Arrays;
import org.apache.kafka.storage.internals.log.CleanerConfig;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Owns the keys of the {@link HeapShare}s, and follows the cleaner's buffer, which comes off their budget. Shared: any
 * thread; changes come from the reconfiguration thread.
 */
@Component(immediate = true)
public final class LiveHeapShares implements NodeReconfigurable {
    private final HeapBounds bounds;

    /** Called by Declarative Services. */
    @Activate
    public LiveHeapShares(@Reference HeapBounds bounds) {
        this.bounds = bounds;
    }

    @Override
    public boolean owns(String key) {
        return key.equals(CleanerConfig.LOG_CLEANER_DEDUPE_BUFFER_SIZE_PROP)
                || Arrays.stream(HeapShare.values())
                        .anyMatch(share -> share.hasKeyInBytes() && share.key().equals(key));
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        return PreparedChange.of(() -> bounds.apply(change.after().values()));
    }
}
