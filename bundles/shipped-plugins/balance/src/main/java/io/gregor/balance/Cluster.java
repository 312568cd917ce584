package io.gregor.balance;

import io.gregor.api.NodeSettings;
import io.gregor.api.cluster.ClusterAdmin;
import io.gregor.api.cluster.ClusterHealth;
import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterState;
import io.gregor.api.cluster.ClusterTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.utils.Time;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** What the task and the commands share: the node's services, and the settings in effect. Shared: any thread. */
@Component(service = Cluster.class, immediate = true)
public final class Cluster {
    static final String NAME = "balance";
    static final ConfigResource DEFAULTS = new ConfigResource(ConfigResource.Type.BROKER, "");

    private static final long POLL_MS = 20;
    private static final long METADATA_LAG_MS = 10_000;

    final ClusterMetadata metadata;
    final ClusterHealth health;
    final Time time = Time.SYSTEM;

    private final ClusterAdmin admin;
    private final ClusterState state;
    private volatile BalanceSettings settings = BalanceSettings.of(new AbstractConfig(BalanceSettings.KEYS, Map.of(), false));

    @Activate
    public Cluster(
            @Reference NodeSettings node,
            @Reference ClusterMetadata metadata,
            @Reference ClusterAdmin admin,
            @Reference ClusterState state,
            @Reference ClusterHealth health) {
        this.metadata = metadata;
        this.admin = admin;
        this.state = state;
        this.health = health;
        node.own(BalanceSettings.PREFIX, BalanceSettings.KEYS, values -> {
            BalanceSettings next = BalanceSettings.of(values);
            return () -> settings = next;
        });
    }

    BalanceSettings settings() {
        return settings;
    }

    Admin admin() {
        return admin.admin();
    }

    Optional<String> stored(String key) {
        return Optional.ofNullable(get(state.read(NAME).toCompletableFuture()).get(key));
    }

    /** Null deletes the key. It fails once another broker has the task. */
    static void store(ClusterTask.Lease lease, String key, @Nullable String value) {
        get(lease.put(key, value).toCompletableFuture());
    }

    Stream<ClusterMetadata.Topic> topics() {
        return metadata.topicNames().stream().sorted().flatMap(name -> metadata.topic(name).stream());
    }

    /** Empty also if the topic was deleted and made again. */
    Optional<ClusterMetadata.Topic> topic(String name, String id) {
        return metadata.topic(name).filter(topic -> topic.id().toString().equals(id));
    }

    static boolean isReassigning(ClusterMetadata.Partition partition) {
        return !partition.adding().isEmpty() || !partition.removing().isEmpty();
    }

    /** The replicas after its reassignment. */
    static List<Integer> target(ClusterMetadata.Partition partition) {
        return partition.replicas().stream()
                .filter(id -> !partition.removing().contains(id))
                .toList();
    }

    List<Integer> brokers(boolean areUp) {
        return metadata.brokers().stream()
                .filter(broker -> areUp != (broker.isFenced() || broker.isShuttingDown()))
                .map(ClusterMetadata.Broker::id)
                .toList();
    }

    Optional<String> setting(ConfigResource resource, String key) {
        return get(admin().describeConfigs(List.of(resource)).all()).values().stream()
                .flatMap(config -> Stream.ofNullable(config.get(key)))
                .map(entry -> Objects.requireNonNullElse(entry.value(), ""))
                .findFirst();
    }

    /** Null deletes a key. */
    void set(ConfigResource resource, Map<String, @Nullable String> values) {
        List<AlterConfigOp> changes = new ArrayList<>();
        values.forEach((key, value) -> changes.add(new AlterConfigOp(
                new ConfigEntry(key, value), value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET)));
        get(admin().incrementalAlterConfigs(Map.of(resource, changes)).all());
    }

    /** Waits until this node has a change that the controller has accepted. Somebody may have undone it, so the wait ends anyway. */
    void catchUp(BooleanSupplier isSeen) {
        for (long waitedMs = 0; waitedMs < METADATA_LAG_MS && !isSeen.getAsBoolean(); waitedMs += POLL_MS) {
            pause(POLL_MS);
        }
    }

    void pause(long timeMs) {
        time.sleep(timeMs);
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptException("the wait was interrupted");
        }
    }

    /** All results of the node's services have their own time limits. */
    static <T> T get(Future<T> result) {
        try {
            return result.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof ApiException known ? known : new ApiException(failed);
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }
}
