package io.gregor.replication.internal.request;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.FetchManager;
import org.apache.kafka.server.FetchSession.FetchSessionCache;
import org.apache.kafka.server.FetchSessionCacheShard;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.ServerConfigs;

/** Creates the cache of incremental fetch sessions (KIP-227), sharded to reduce lock contention. Immutable. */
public final class FetchSessions {
    private static final int SHARDS = 8;
    private static final long MIN_EVICTION_MS = TimeUnit.MINUTES.toMillis(2);

    private FetchSessions() {}

    /** Creates the session cache with the configured number of slots. */
    public static FetchManager create(AbstractKafkaConfig values, Time time) {
        return create(values.getInt(ServerConfigs.MAX_INCREMENTAL_FETCH_SESSION_CACHE_SLOTS_CONFIG), time);
    }

    /**
     * Creates the session cache.
     *
     * @param slots {@code max.incremental.fetch.session.cache.slots}
     */
    public static FetchManager create(int slots, Time time) {
        int idsPerShard = Integer.MAX_VALUE / SHARDS;
        List<FetchSessionCacheShard> shards = new ArrayList<>(SHARDS);
        for (int shard = 0; shard < SHARDS; shard++) {
            shards.add(new FetchSessionCacheShard(slots / SHARDS, MIN_EVICTION_MS, idsPerShard, shard));
        }
        return new FetchManager(time, new FetchSessionCache(shards));
    }

    /** Removes the cache's gauges. Otherwise they would still report this cache after the next start. */
    public static void removeMetrics() {
        FetchSessionCache.METRICS_GROUP.removeMetric("NumIncrementalFetchSessions");
        FetchSessionCache.METRICS_GROUP.removeMetric("NumIncrementalFetchPartitionsCached");
    }
}
