package io.gregor.transport.internal.security;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.FrameworkUtil;

/**
 * Counts, per bundle, the channel layers and authenticators that are created and not closed yet. Shared: any thread.
 */
public final class SecurityBundles {
    private volatile Map<Long, Long> open = new ConcurrentHashMap<>();

    /** The counts by bundle id, for a successor. The parts that are open keep counting in this map. */
    public Map<Long, Long> counts() {
        return open;
    }

    /** Continues with the counts of a predecessor. Call it before any part is opened. */
    public void inherit(Map<Long, Long> counts) {
        open = counts;
    }

    public void opened(Object part) {
        open.merge(bundle(part), 1L, Long::sum);
    }

    public void closed(Object part) {
        open.computeIfPresent(bundle(part), (bundle, count) -> count == 1 ? null : count - 1);
    }

    /** How many parts of a bundle are not closed. */
    public long inUse(long bundleId) {
        return open.getOrDefault(bundleId, 0L);
    }

    static long bundle(Object part) {
        Bundle bundle = FrameworkUtil.getBundle(part.getClass());
        return bundle == null ? -1 : bundle.getBundleId();
    }
}
