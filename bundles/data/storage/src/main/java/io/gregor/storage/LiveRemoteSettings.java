package io.gregor.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.change.ThreadCounts;
import io.gregor.storage.internal.RemoteLogStore;
import java.util.Set;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.DynamicBrokerConfig.DynamicRemoteLogConfig;
import org.apache.kafka.server.log.remote.storage.RemoteLogManagerConfig;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/**
 * Applies changes of the dynamic remote storage settings, with Kafka's keys and validation. While remote storage is
 * disabled or its plugins are not ready, it only remembers the values. Shared: any thread.
 */
@Component(
        configurationPid = Configurations.BROKER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        service = {NodeReconfigurable.class, LiveRemoteSettings.class},
        property = "role=broker")
public final class LiveRemoteSettings implements NodeReconfigurable {
    private static final Set<String> KEYS = DynamicRemoteLogConfig.RECONFIGURABLE_CONFIGS;

    private static final Set<String> AMOUNTS = Set.of(
            RemoteLogManagerConfig.REMOTE_LOG_INDEX_FILE_CACHE_TOTAL_SIZE_BYTES_PROP,
            RemoteLogManagerConfig.REMOTE_LOG_MANAGER_COPY_MAX_BYTES_PER_SECOND_PROP,
            RemoteLogManagerConfig.REMOTE_LOG_MANAGER_FETCH_MAX_BYTES_PER_SECOND_PROP);

    private static final Set<String> POOLS = Set.of(
            RemoteLogManagerConfig.REMOTE_LOG_MANAGER_COPIER_THREAD_POOL_SIZE_PROP,
            RemoteLogManagerConfig.REMOTE_LOG_MANAGER_EXPIRATION_THREAD_POOL_SIZE_PROP,
            RemoteLogManagerConfig.REMOTE_LOG_MANAGER_FOLLOWER_THREAD_POOL_SIZE_PROP,
            RemoteLogManagerConfig.REMOTE_LOG_READER_THREADS_PROP);

    @GuardedBy("this")
    private AbstractKafkaConfig current;

    @GuardedBy("this")
    private @Nullable RemoteLogStore attached;

    /** Starts with the values of the startup configuration. */
    @Activate
    public LiveRemoteSettings(@Reference NodeConfig start) {
        this.current = start.values();
    }

    /** Applies to this store the changes made since it was created, and all later changes. */
    public synchronized void attach(RemoteLogStore store, AbstractKafkaConfig madeWith) {
        store.change(madeWith, current);
        attached = store;
    }

    /** Stops applying changes to the store, and returns the values that it has. */
    public synchronized AbstractKafkaConfig detach() {
        attached = null;
        return current;
    }

    @Override
    public boolean owns(String key) {
        return KEYS.contains(key);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        if (!change.isReplay()) {
            check(change);
        }
        return PreparedChange.of(() -> apply(change.after().values()));
    }

    private static void check(ConfigChange change) {
        AbstractKafkaConfig wanted = change.after().values();
        for (String key : change.keys()) {
            if (AMOUNTS.contains(key) && wanted.getLong(key) < 1) {
                throw new ConfigException("Dynamic remote log manager config update validation failed for " + key + "="
                        + wanted.getLong(key) + ", value should be at least 1");
            }
            if (POOLS.contains(key)) {
                ThreadCounts.check(key, change.before().values().getInt(key), wanted.getInt(key));
            }
        }
    }

    private synchronized void apply(AbstractKafkaConfig now) {
        if (attached != null) {
            attached.change(current, now);
        }
        current = now;
    }
}
