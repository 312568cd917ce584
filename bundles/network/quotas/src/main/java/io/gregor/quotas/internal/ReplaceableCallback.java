package io.gregor.quotas.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.PluginClasses;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.internals.Plugin;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.QuotaConfig;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.apache.kafka.server.quota.ClientQuotaEntity;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stands between Kafka's quota managers, which keep their callback for good, and the instance of
 * {@code client.quota.callback.class}. It remembers the quotas and the cluster, to tell them to a new version of the
 * class. Shared: any thread; requests take no lock, and updates take one so that a new version misses none.
 */
public final class ReplaceableCallback implements ClientQuotaCallback, AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(ReplaceableCallback.class);
    private static final String KEY = QuotaConfig.CLIENT_QUOTA_CALLBACK_CLASS_CONFIG;

    private final AbstractKafkaConfig config;
    private final Metrics metrics;
    private final Role role;

    @GuardedBy("this")
    private final Map<Quota, Double> quotas = new LinkedHashMap<>();

    @GuardedBy("this")
    private @Nullable Cluster cluster;

    private volatile Plugin<ClientQuotaCallback> current;

    private record Quota(ClientQuotaType type, ClientQuotaEntity entity) {}

    private ReplaceableCallback(AbstractKafkaConfig config, Metrics metrics, Role role) {
        this.config = config;
        this.metrics = metrics;
        this.role = role;
        this.current = withMetrics(EngineThread.call(
                PluginClasses.contextFor(config.getClass(KEY), Utils.class.getClassLoader()),
                () -> config.getConfiguredInstance(KEY, ClientQuotaCallback.class)));
    }

    /** Instantiates the configured class; null if there is none. */
    public static @Nullable ReplaceableCallback of(AbstractKafkaConfig config, Metrics metrics, Role role) {
        return config.getClass(KEY) == null ? null : new ReplaceableCallback(config, metrics, role);
    }

    /** The settings for Kafka's {@code QuotaFactory}, which takes its callback from them. */
    public AbstractKafkaConfig asConfig() {
        return new AbstractKafkaConfig(new ConfigDef(), Map.of(), Map.of(), false) {
            @Override
            public QuotaConfig quotaConfig() {
                return config.quotaConfig();
            }

            @Override
            public <T> T getConfiguredInstance(String key, Class<T> type) {
                return type.cast(ReplaceableCallback.this);
            }
        };
    }

    /**
     * Instantiates the class, if the loader finds another version of it.
     *
     * @param afterSwitch makes the managers ask for the limits again
     * @throws ConfigException if it cannot be configured
     */
    public PreparedChange prepare(ClassLoader loader, Runnable afterSwitch) {
        ClientQuotaCallback next = instantiate(loader);
        if (next == null) {
            return PreparedChange.of(() -> {});
        }
        return new PreparedChange() {
            @Override
            public CompletableFuture<String> commit() {
                try {
                    switchTo(next);
                    afterSwitch.run();
                } catch (RuntimeException | LinkageError fault) {
                    LOGGER.error("the new version of {} fails on the current quotas; deploy another", KEY, fault);
                }
                return CompletableFuture.completedFuture("");
            }

            @Override
            public void undo() {
                Utils.closeQuietly(next::close, KEY);
            }
        };
    }

    private @Nullable ClientQuotaCallback instantiate(ClassLoader loader) {
        Class<?> before = current.get().getClass();
        try {
            Class<?> found = Class.forName(before.getName(), false, loader);
            if (found == before) {
                return null;
            }
            return EngineThread.call(PluginClasses.contextFor(found, loader), () -> {
                ClientQuotaCallback next = Utils.newInstance(found.asSubclass(ClientQuotaCallback.class));
                next.configure(config.originals());
                return next;
            });
        } catch (ClassNotFoundException removed) {
            return null;
        } catch (RuntimeException | LinkageError fault) {
            throw new ConfigException(KEY + "=" + before.getName() + " cannot be used: " + fault);
        }
    }

    /** The previous instance is closed before the next gets its metrics, which have the same names. */
    @SuppressWarnings("removal")
    private synchronized void switchTo(ClientQuotaCallback next) {
        quotas.forEach((quota, value) -> next.updateQuota(quota.type(), quota.entity(), value));
        if (cluster != null) {
            next.updateClusterMetadata(cluster);
        }
        close();
        current = withMetrics(next);
        LOGGER.info(
                "a configured class now comes from another bundle: {}={}",
                KEY,
                next.getClass().getName());
    }

    private Plugin<ClientQuotaCallback> withMetrics(ClientQuotaCallback callback) {
        return Plugin.wrapInstance(callback, metrics, KEY, "role", role.property());
    }

    @Override
    public void configure(Map<String, ?> values) {
        // Each instance is configured when it is made.
    }

    @Override
    public Map<String, String> quotaMetricTags(ClientQuotaType type, KafkaPrincipal principal, String clientId) {
        return current.get().quotaMetricTags(type, principal, clientId);
    }

    @Override
    public Double quotaLimit(ClientQuotaType type, Map<String, String> tags) {
        return current.get().quotaLimit(type, tags);
    }

    @Override
    public boolean quotaResetRequired(ClientQuotaType type) {
        return current.get().quotaResetRequired(type);
    }

    @Override
    public synchronized void updateQuota(ClientQuotaType type, ClientQuotaEntity entity, double value) {
        quotas.put(new Quota(type, entity), value);
        current.get().updateQuota(type, entity, value);
    }

    @Override
    public synchronized void removeQuota(ClientQuotaType type, ClientQuotaEntity entity) {
        quotas.remove(new Quota(type, entity));
        current.get().removeQuota(type, entity);
    }

    @Override
    @SuppressWarnings("removal")
    public synchronized boolean updateClusterMetadata(Cluster next) {
        cluster = next;
        return current.get().updateClusterMetadata(next);
    }

    @Override
    public void close() {
        Plugin<ClientQuotaCallback> ending = current;
        Utils.closeQuietly(ending, KEY);
        if (!(ending.get() instanceof AutoCloseable)) {
            Utils.closeQuietly(ending.get()::close, KEY);
        }
    }
}
