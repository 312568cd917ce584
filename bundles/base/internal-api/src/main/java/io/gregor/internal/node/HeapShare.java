package io.gregor.internal.node;

import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/** Something that clients can grow, with the key that bounds its estimated size in the heap. Immutable. */
public enum HeapShare {
    /** The groups of all types that a broker coordinates, with their members and offsets. */
    GROUPS("gregor.groups.max.bytes", 40, "offsets.topic.replication.factor", "groups"),
    /** The transactional ids that a broker coordinates. */
    TRANSACTIONAL_IDS(
            "gregor.transactional.ids.max.bytes", 25, "transaction.state.log.replication.factor", "transactional ids"),
    /** The cluster's delegation tokens, which every node holds. */
    DELEGATION_TOKENS("gregor.delegation.tokens.max.bytes", 5, null, "delegation tokens"),
    /** The sensors and metrics that quotas keep for each client id. */
    QUOTA_METRICS("gregor.quota.metrics.max.bytes", 10, null, "the metrics of client quotas"),
    /** The series of consumer lag in {@code /metrics}. */
    LAG_METRICS("gregor.lag.metrics.max.bytes", 12, null, "the series of consumer lag");

    private static final long FROM_HEAP = -1;

    private final String key;
    private final int percent;
    private final @Nullable String replicationFactorKey;
    private final String what;

    HeapShare(String key, int percent, @Nullable String replicationFactorKey, String what) {
        this.key = key;
        this.percent = percent;
        this.replicationFactorKey = replicationFactorKey;
        this.what = what;
    }

    /** Adds the keys to a definition, and returns that. */
    public static ConfigDef addTo(ConfigDef definition) {
        for (HeapShare share : values()) {
            definition.define(
                    share.key,
                    ConfigDef.Type.LONG,
                    FROM_HEAP,
                    ConfigDef.Range.atLeast(FROM_HEAP),
                    ConfigDef.Importance.LOW,
                    "The heap for " + share.what + ". With -1 it is " + share.percent + " % of the heap"
                            + (share.replicationFactorKey == null
                                    ? "."
                                    : ", divided by " + share.replicationFactorKey + "."));
        }
        return definition;
    }

    /** The key in {@code server.properties}. */
    public String key() {
        return key;
    }

    /**
     * The bound under these settings. A coordinator's default is divided by the replication factor of its topic, so
     * that the state still fits when this broker is the last replica and has to load all that it follows.
     */
    public long maxBytes(AbstractConfig values, long heapBytes) {
        long configured = values.getLong(key);
        if (configured != FROM_HEAP) {
            return configured;
        }
        int replicas = replicationFactorKey == null ? 1 : values.getShort(replicationFactorKey);
        return heapBytes / 100 * percent / replicas;
    }
}
