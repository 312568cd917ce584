package io.gregor.balance;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.cluster.ClusterTask;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks after the brokers that are leaving or demoted, also when no order runs. Owned by the task's thread. */
final class MarkedBrokers {
    private static final Logger LOGGER = LoggerFactory.getLogger(MarkedBrokers.class);
    private static final String CORDON = "cordoned.log.dirs";
    private static final int DEMOTIONS_AT_A_TIME = 20;

    private final Cluster cluster;
    private final ClusterTask.Lease lease;
    private final Set<Integer> cordoned = new HashSet<>();

    MarkedBrokers(Cluster cluster, ClusterTask.Lease lease) {
        this.cluster = cluster;
        this.lease = lease;
    }

    /** Only a running broker takes a change of its cordon. One that is no longer leaving gets back the cordon that it had. */
    void cordon() {
        for (int id : cluster.brokers(true)) {
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
            String key = "cordon-" + id;
            Optional<String> earlier = cluster.stored(key);
            boolean isLeaving = cluster.settings().leaving().contains(id);
            if (isLeaving && !cordoned.contains(id)) {
                Cluster.store(
                        lease,
                        key,
                        earlier.or(() -> cluster.setting(broker, CORDON)).orElse(""));
                cluster.set(broker, Map.of(CORDON, "*"));
                cordoned.add(id);
            } else if (!isLeaving && earlier.isPresent()) {
                cordoned.remove(id);
                cluster.set(
                        broker, Collections.singletonMap(CORDON, earlier.get().isEmpty() ? null : earlier.get()));
                Cluster.store(lease, key, null);
            }
        }
    }

    void unregisterStopped() {
        for (int id : cluster.settings().leaving()) {
            Optional<ClusterMetadata.Broker> broker = cluster.metadata.brokers().stream()
                    .filter(one -> one.id() == id)
                    .findFirst();
            if (broker.map(ClusterMetadata.Broker::isFenced).orElse(true)
                    && cluster.topics()
                            .flatMap(topic -> topic.partitions().stream())
                            .noneMatch(one -> one.replicas().contains(id))) {
                broker.ifPresent(registered ->
                        Cluster.get(cluster.admin().unregisterBroker(id).all()));
                cluster.set(Cluster.DEFAULTS, cluster.settings().released(Set.of(id)));
                cluster.catchUp(() -> !cluster.settings().leaving().contains(id));
                LOGGER.info("broker={} is decommissioned and unregistered", id);
            }
        }
    }

    /** The controller also gives a demoted broker the lead of new partitions, and of those whose other replicas were away. */
    void keepDemoted() {
        Set<Integer> demoted = cluster.settings().demoted();
        if (demoted.isEmpty() || cluster.settings().isPaused()) {
            return;
        }
        Mover mover = new Mover(cluster);
        List<Progress.Step> steps = cluster.topics()
                .flatMap(topic -> topic.partitions().stream().flatMap(one -> demotion(topic, one, demoted).stream()))
                .limit(DEMOTIONS_AT_A_TIME)
                .toList();
        for (Progress.Step step : steps) {
            mover.begin(step);
            mover.elect(step);
        }
    }

    private static Optional<Progress.Step> demotion(
            ClusterMetadata.Topic topic, ClusterMetadata.Partition one, Set<Integer> demoted) {
        boolean mustYield = demoted.contains(one.leader()) && !demoted.containsAll(one.isr());
        List<Integer> to = one.replicas().stream()
                .sorted(Comparator.comparingInt(
                        id -> demoted.contains(id) ? 2 : mustYield && !one.isr().contains(id) ? 1 : 0))
                .toList();
        return Cluster.isReassigning(one) || (!mustYield && to.equals(one.replicas()))
                ? Optional.empty()
                : Optional.of(new Progress.Step(
                        topic.name(), topic.id().toString(), one.index(), one.replicas(), to, "", 0, 0, List.of()));
    }
}
