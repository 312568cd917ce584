package io.gregor.storage.internal;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.resident.storage.RemoteLogsState;
import io.gregor.internal.storage.Logs;
import io.gregor.internal.storage.RemoteLogs;
import io.gregor.internal.transport.BoundListeners;
import io.gregor.shared.registration.AdvertisedListeners;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.log.remote.metadata.storage.BrokerReadyCallback;
import org.apache.kafka.server.log.remote.metadata.storage.ClassLoaderAwareRemoteLogMetadataManager;
import org.apache.kafka.server.log.remote.storage.ClassLoaderAwareRemoteStorageManager;
import org.apache.kafka.server.log.remote.storage.PluggedRemoteLogManager;
import org.apache.kafka.server.log.remote.storage.PluggedRemoteLogManager.Node;
import org.apache.kafka.server.log.remote.storage.PluggedRemoteLogManager.Plugins;
import org.apache.kafka.server.log.remote.storage.RemoteLogManager;
import org.apache.kafka.server.log.remote.storage.RemoteLogManagerConfig;
import org.apache.kafka.server.log.remote.storage.RemoteLogMetadataManager;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.apache.kafka.storage.internals.log.LogManager;
import org.jspecify.annotations.Nullable;

/**
 * Runs Kafka's remote log manager on the broker's logs. The configured plugins are loaded from Kafka's class path
 * settings, from Kafka's libraries or from a bundle in {@code deploy/}. Shared: any thread; {@link #close} is called
 * once.
 */
public final class RemoteLogStore implements RemoteLogs, AutoCloseable {
    private final RemoteLogManager manager;
    private volatile long fetchMaxWaitMs;
    private volatile long listOffsetsTimeoutMs;

    /**
     * Creates and configures the plugins, and blocks as long as they do.
     *
     * @param loader finds the classes of plugins
     * @throws RuntimeException if a plugin throws it
     */
    public RemoteLogStore(
            NodeConfig config, String clusterId, Logs logs, Metrics metrics, BoundListeners bound, ClassLoader loader)
            throws IOException {
        RemoteLogManagerConfig remote = new RemoteLogManagerConfig(config.values());
        applyTimeouts(remote);
        LogManager local = logs.manager();
        Path firstLogDir = config.logDirs().get(0);
        deleteCachedIndexes(firstLogDir.resolve(StoredLogs.REMOTE_INDEXES));
        manager = PluggedRemoteLogManager.start(
                new Plugins(storage(remote, loader), metadata(remote, loader)),
                remote,
                new Node(
                        config.nodeId(),
                        firstLogDir.toString(),
                        clusterId,
                        endpoint(remote.remoteLogMetadataManagerListenerName(), bound)),
                Time.SYSTEM,
                local::getLog,
                (partition, offset) ->
                        local.getLog(partition).ifPresent(log -> log.updateLogStartOffsetFromRemoteTier(offset)),
                logs.topicStats(),
                metrics);
    }

    /** Takes the running manager of a predecessor. */
    public RemoteLogStore(RemoteLogsState left) {
        applyTimeouts(new RemoteLogManagerConfig(left.config()));
        manager = left.manager();
    }

    /**
     * Kafka does not sync these copies, even at a clean stop. A transaction index that a power loss has cut can look
     * valid and hide an abort, so none is kept. The folder stays, since it may be a link or a mount point.
     */
    private static void deleteCachedIndexes(Path cache) throws IOException {
        if (!Files.isDirectory(cache)) {
            return;
        }
        try (DirectoryStream<Path> indexes = Files.newDirectoryStream(cache, "*_*.{index,timeindex,txnindex}")) {
            for (Path index : indexes) {
                Files.delete(index);
            }
        }
    }

    private static @Nullable RemoteStorageManager storage(RemoteLogManagerConfig remote, ClassLoader loader) {
        Class<? extends RemoteStorageManager> found = find(
                remote.remoteStorageManagerClassName(),
                remote.remoteStorageManagerClassPath(),
                RemoteStorageManager.class,
                loader);
        return found == null
                ? null
                : new ClassLoaderAwareRemoteStorageManager(Utils.newInstance(found), found.getClassLoader());
    }

    private static @Nullable RemoteLogMetadataManager metadata(RemoteLogManagerConfig remote, ClassLoader loader) {
        Class<? extends RemoteLogMetadataManager> found = find(
                remote.remoteLogMetadataManagerClassName(),
                remote.remoteLogMetadataManagerClassPath(),
                RemoteLogMetadataManager.class,
                loader);
        return found == null
                ? null
                : new ClassLoaderAwareRemoteLogMetadataManager(Utils.newInstance(found), found.getClassLoader());
    }

    /** Returns null if Kafka can load the class itself, from a configured class path or from its libraries. */
    private static <T> @Nullable Class<? extends T> find(
            String name, @Nullable String classPath, Class<T> type, ClassLoader loader) {
        if (classPath != null && !classPath.isBlank()) {
            return null;
        }
        try {
            Class<? extends T> found = Class.forName(name.strip(), true, loader).asSubclass(type);
            return found.getClassLoader() == type.getClassLoader() ? null : found;
        } catch (ClassNotFoundException e) {
            throw new KafkaException(
                    "class " + name + " is neither in Kafka's libraries nor in a bundle in deploy/", e);
        }
    }

    private static Optional<Endpoint> endpoint(@Nullable String listener, BoundListeners bound) throws IOException {
        if (listener == null) {
            return Optional.empty();
        }
        ListenerName wanted = ListenerName.normalised(listener);
        return AdvertisedListeners.of(bound.advertised(), Optional.empty()).listeners().values().stream()
                .filter(endpoint -> ListenerName.normalised(endpoint.listener()).equals(wanted))
                .findFirst();
    }

    /** Notifies the metadata plugin that it can now connect to the broker. Blocks as long as the plugin does. */
    public void onBrokerReady() {
        if (manager.remoteLogMetadataManager() instanceof BrokerReadyCallback waiting) {
            waiting.onBrokerReady();
        }
    }

    /** Applies changed settings. */
    public void change(AbstractKafkaConfig before, AbstractKafkaConfig now) {
        RemoteLogManagerSettings.change(manager, before, now);
        applyTimeouts(new RemoteLogManagerConfig(now));
    }

    private void applyTimeouts(RemoteLogManagerConfig remote) {
        fetchMaxWaitMs = remote.remoteFetchMaxWaitMs();
        listOffsetsTimeoutMs = remote.remoteListOffsetsRequestTimeoutMs();
    }

    @Override
    public RemoteLogManager manager() {
        return manager;
    }

    @Override
    public long fetchMaxWaitMs() {
        return fetchMaxWaitMs;
    }

    @Override
    public long listOffsetsTimeoutMs() {
        return listOffsetsTimeoutMs;
    }

    /** Stops the tasks and closes the plugins. */
    @Override
    public void close() {
        manager.close();
    }
}
