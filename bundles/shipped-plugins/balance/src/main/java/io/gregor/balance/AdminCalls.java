package io.gregor.balance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.AlterPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.AlterReplicaLogDirsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ElectLeadersOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.UnregisterBrokerOptions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/**
 * The plugin's changes to the cluster. Each has a short time limit, so that a frozen broker delays little else, and none is
 * sent after the lease has ended. Immutable.
 */
record AdminCalls(Cluster cluster, BooleanSupplier isLeaseHeld) {
    static final int TIMEOUT_MS = 10_000;

    /** For a command, which needs no lease. */
    AdminCalls(Cluster cluster) {
        this(cluster, () -> true);
    }

    /** Whether the error says nothing about the change itself, which may even have been made. */
    static boolean isTransient(ApiException error) {
        return error instanceof ProducerFencedException
                || error instanceof AuthenticationException
                || (error instanceof RetriableException
                        && !(error instanceof KafkaStorageException || error instanceof ReplicaNotAvailableException));
    }

    /** Changes cluster defaults, and waits until this node has them. Null deletes a key. */
    void setDefaults(Map<String, @Nullable String> values) {
        setBroker("", values);
    }

    /** Likewise for one broker, which must run. */
    void setBroker(String broker, Map<String, @Nullable String> values) {
        List<AlterConfigOp> changes = new ArrayList<>();
        values.forEach((key, value) -> changes.add(new AlterConfigOp(
                new ConfigEntry(key, value), value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET)));
        Map<String, String> before = cluster.metadata.brokerSettings(broker, values.keySet());
        alter(new ConfigResource(ConfigResource.Type.BROKER, broker), changes);
        if (values.keySet().stream().anyMatch(key -> !Objects.equals(values.get(key), before.get(key)))) {
            cluster.catchUp(() ->
                    !cluster.metadata.brokerSettings(broker, values.keySet()).equals(before));
        }
    }

    void alter(ConfigResource resource, List<AlterConfigOp> changes) {
        Cluster.get(admin().incrementalAlterConfigs(
                        Map.of(resource, changes), new AlterConfigsOptions().timeoutMs(TIMEOUT_MS))
                .all());
    }

    /** An empty target cancels a reassignment. Returns the controller's refusals, and throws a transient error. */
    Map<TopicPartition, ApiException> reassign(Map<TopicPartition, List<Integer>> targets) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> changes = new HashMap<>();
        targets.forEach((name, to) ->
                changes.put(name, to.isEmpty() ? Optional.empty() : Optional.of(new NewPartitionReassignment(to))));
        Map<TopicPartition, ApiException> refusals = new HashMap<>();
        admin().alterPartitionReassignments(changes, new AlterPartitionReassignmentsOptions().timeoutMs(TIMEOUT_MS))
                .values()
                .forEach((name, result) -> {
                    try {
                        Cluster.get(result);
                    } catch (ApiException error) {
                        if (isTransient(error)) {
                            throw error;
                        }
                        refusals.put(name, error);
                    }
                });
        return refusals;
    }

    /** A partition whose preferred replica is out of sync keeps its leader. */
    void electPreferred(Set<TopicPartition> names) {
        Cluster.get(admin().electLeaders(ElectionType.PREFERRED, names, new ElectLeadersOptions().timeoutMs(TIMEOUT_MS))
                .partitions());
    }

    void moveToDisk(TopicPartition name, int brokerId, String path) {
        var replica = new TopicPartitionReplica(name.topic(), name.partition(), brokerId);
        Cluster.get(admin().alterReplicaLogDirs(
                        Map.of(replica, path), new AlterReplicaLogDirsOptions().timeoutMs(TIMEOUT_MS))
                .all());
    }

    void unregister(int brokerId) {
        UnregisterBrokerOptions options = new UnregisterBrokerOptions();
        options.timeoutMs(TIMEOUT_MS);
        Cluster.get(admin().unregisterBroker(brokerId, options).all());
        cluster.catchUp(() -> !cluster.registered().contains(brokerId));
    }

    private Admin admin() {
        if (!isLeaseHeld.getAsBoolean()) {
            throw new ProducerFencedException("another broker has the task");
        }
        return cluster.admin.admin();
    }
}
