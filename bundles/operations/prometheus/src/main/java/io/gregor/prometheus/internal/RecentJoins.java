package io.gregor.prometheus.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Collects the topics for which members have joined each group since the last reading. Shared: any thread. */
public final class RecentJoins {
    /** The bound for new groups. Groups that are under suspicion have as much again, which a flood cannot take. */
    static final int MOST_BYTES = 1 << 20;

    private static final int ENTRY_BYTES = 200;

    private final Object lock = new Object();

    @GuardedBy("lock")
    private Map<String, Set<String>> topics = new HashMap<>();

    @GuardedBy("lock")
    private long bytes;

    public void add(String group, Collection<String> subscribed, boolean isSuspect) {
        synchronized (lock) {
            for (String topic : subscribed) {
                if (bytes >= (isSuspect ? 2L : 1L) * MOST_BYTES) {
                    return;
                }
                if (topics.computeIfAbsent(group, first -> new HashSet<>()).add(topic)) {
                    bytes += ENTRY_BYTES + group.length() + topic.length();
                }
            }
        }
    }

    /** Returns the topics by group, and begins anew. */
    public Map<String, Set<String>> take() {
        synchronized (lock) {
            Map<String, Set<String>> taken = topics;
            topics = new HashMap<>();
            bytes = 0;
            return taken;
        }
    }
}
