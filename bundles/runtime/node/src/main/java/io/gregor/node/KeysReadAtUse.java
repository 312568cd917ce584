package io.gregor.node;

import io.gregor.engine.coordinator.Assignors;
import io.gregor.engine.coordinator.LiveValues;
import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.InternalTopic;
import io.gregor.shared.keys.NodeKey;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.group.modern.share.ShareGroupConfig;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.apache.kafka.server.config.ReplicationConfigs;
import org.apache.kafka.server.config.ServerLogConfigs;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Applies all keys that their readers look up at each use, by replacing the values behind {@link NodeConfig#now}. So such a key needs no part
 * of its own, and no bundle restarts for it. Owned by the reconfiguration thread.
 */
@Component(immediate = true)
public final class KeysReadAtUse implements NodeReconfigurable {

    private static final String LAG = ReplicationConfigs.REPLICA_LAG_TIME_MAX_MS_CONFIG;
    private static final String WAIT = ReplicationConfigs.REPLICA_FETCH_WAIT_MAX_MS_CONFIG;
    private static final String FACTOR = ReplicationConfigs.DEFAULT_REPLICATION_FACTOR_CONFIG;
    private static final String LEAST_SESSION = GroupCoordinatorConfig.GROUP_MIN_SESSION_TIMEOUT_MS_CONFIG;
    private static final String MOST_SESSION = GroupCoordinatorConfig.GROUP_MAX_SESSION_TIMEOUT_MS_CONFIG;

    /** Kafka accepts smaller values in a file. As a default of the cluster, they would stop replication or keep every broker busy at once. */
    private static final Map<String, Long> LEAST = Map.of(
            LAG,
            1_000L,
            FACTOR,
            1L,
            WAIT,
            1L,
            ReplicationConfigs.REPLICA_FETCH_MIN_BYTES_CONFIG,
            1L,
            ReplicationConfigs.REPLICA_SOCKET_TIMEOUT_MS_CONFIG,
            1_000L,
            ServerLogConfigs.LOG_CLEANUP_INTERVAL_MS_CONFIG,
            100L,
            ServerLogConfigs.LOG_FLUSH_OFFSET_CHECKPOINT_INTERVAL_MS_CONFIG,
            100L,
            ServerLogConfigs.LOG_FLUSH_START_OFFSET_CHECKPOINT_INTERVAL_MS_CONFIG,
            100L,
            GroupCoordinatorConfig.OFFSETS_RETENTION_CHECK_INTERVAL_MS_CONFIG,
            100L);

    /** The controller refuses a topic with smaller segments, and the topic's clients would wait for ever. */
    private static final long LEAST_SEGMENT_BYTES = 1024 * 1024;

    /** The controller creates no topic with larger values. */
    private static final Map<String, Long> MOST =
            Map.of(FACTOR, (long) Short.MAX_VALUE, ServerLogConfigs.NUM_PARTITIONS_CONFIG, 10_000L);

    private final LiveValues now;
    private final Assignors assignors;

    /** Called by Declarative Services. */
    @Activate
    public KeysReadAtUse(@Reference NodeConfig start) {
        now = start.now();
        assignors = start.assignors();
    }

    @Override
    public boolean owns(String key) {
        return NodeKey.is(key, NodeKey.Way.READ);
    }

    /** The authorizer's keys have a part of their own. */
    @Override
    public boolean takesFromFile(String key) {
        return owns(key)
                || NodeKey.is(key, NodeKey.Way.START)
                || (NodeKey.is(key, NodeKey.Way.FILE) && !AuthorizerKeys.NAMES.contains(key));
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        AbstractConfig after = change.after().values();
        try {
            assignors.with(after);
            new ShareGroupConfig(after);
            new ShareCoordinatorConfig(after);
        } catch (IllegalArgumentException refused) {
            throw new ConfigException(refused.getMessage());
        }
        if (!change.isReplay()) {
            checkBounds(change.keys(), after);
        }
        return PreparedChange.of(() -> now.change(after));
    }

    /** Checks only the keys that change, so that a file with which the node has started blocks no other change. */
    private static void checkBounds(Set<String> keys, AbstractConfig after) {
        Map<String, ?> values = after.values();
        for (String key : keys) {
            if (values.get(key) instanceof Number value) {
                boolean isSegment = InternalTopic.createdWith(key)
                        .filter(topic -> topic.segmentKey().equals(key))
                        .isPresent();
                long least = LEAST.getOrDefault(key, isSegment ? LEAST_SEGMENT_BYTES : Long.MIN_VALUE);
                if (value.longValue() < least) {
                    throw new ConfigException(key + "=" + value + " must be >= " + least + " on a running node");
                }
                if (value.longValue() > MOST.getOrDefault(key, Long.MAX_VALUE)) {
                    throw new ConfigException(key + "=" + value + " must be <= " + MOST.get(key));
                }
            }
        }
        if ((keys.contains(LAG) || keys.contains(WAIT)) && after.getLong(LAG) < 2L * after.getInt(WAIT)) {
            throw new ConfigException(LAG + "=" + after.getLong(LAG) + " must be at least twice " + WAIT + "="
                    + after.getInt(WAIT) + ", or idle followers would leave the ISR");
        }
        if ((keys.contains(LEAST_SESSION) || keys.contains(MOST_SESSION))
                && after.getInt(LEAST_SESSION) > after.getInt(MOST_SESSION)) {
            throw new ConfigException(LEAST_SESSION + "=" + after.getInt(LEAST_SESSION) + " must be <= " + MOST_SESSION
                    + "=" + after.getInt(MOST_SESSION) + ", or no consumer could join a group");
        }
    }

    /** A key may have gone back to its first value while this bundle was replaced, which no change would tell. */
    @Override
    public void known(NodeConfig current) {
        now.change(current.values());
    }
}
