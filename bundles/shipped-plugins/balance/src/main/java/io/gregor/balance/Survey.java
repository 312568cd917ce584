package io.gregor.balance;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.balance.plan.Layout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.TopicPartition;

/** Asks the brokers for their disks and sizes. Immutable. */
record Survey(Cluster cluster) {
    /** Traffic is what the logs gain in this time. */
    static final long TRAFFIC_WINDOW_MS = 2_000;

    private static final int TIMEOUT_MS = 15_000;

    /** For a broker that does not tell its free space. */
    private static final long AMPLE_BYTES = 1L << 50;

    /** Without a window, it takes no traffic. A replica on an unregistered broker counts as leaving. */
    Layout take(Set<Integer> leaving, Set<Integer> demoted, long windowMs) {
        Map<Integer, Map<String, LogDirDescription>> first = directories(cluster.brokers(true));
        long beganMs = cluster.time.hiResClockMs();
        cluster.pause(windowMs);
        Map<Integer, Map<String, LogDirDescription>> last = windowMs == 0 ? first : directories(cluster.brokers(true));
        List<Layout.Partition> partitions =
                partitions(sizes(first), last, Math.max(1, cluster.time.hiResClockMs() - beganMs));
        Map<Integer, Layout.Broker> brokers = new TreeMap<>();
        for (ClusterMetadata.Broker broker : cluster.metadata.brokers()) {
            int id = broker.id();
            brokers.put(
                    id,
                    new Layout.Broker(
                            id,
                            broker.rack().orElse(""),
                            leaving.contains(id),
                            demoted.contains(id),
                            disks(last.getOrDefault(id, Map.of()))));
        }
        partitions.forEach(one -> one.replicas()
                .forEach(id -> brokers.computeIfAbsent(id, gone -> new Layout.Broker(id, "", true, false, List.of()))));
        return new Layout(List.copyOf(brokers.values()), partitions);
    }

    private List<Layout.Partition> partitions(
            Map<TopicPartition, Long> before, Map<Integer, Map<String, LogDirDescription>> now, long apartMs) {
        Map<TopicPartition, Long> sizes = sizes(now);
        Set<TopicPartition> changingDisks = replicas(now)
                .filter(replica -> replica.getValue().isFuture())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        List<Layout.Partition> all = new ArrayList<>();
        cluster.topics().forEach(topic -> topic.partitions().forEach(one -> {
            TopicPartition name = new TopicPartition(topic.name(), one.index());
            long bytes = sizes.getOrDefault(name, 0L);
            long gain = Math.max(0, bytes - before.getOrDefault(name, bytes));
            boolean isPinned = Cluster.isReassigning(one) || changingDisks.contains(name);
            all.add(new Layout.Partition(
                    name, topic.id(), Cluster.target(one), one.leader(), bytes, gain * 1000 / apartMs, isPinned));
        }));
        return all;
    }

    Map<Integer, Map<String, LogDirDescription>> directories(Collection<Integer> brokers) {
        return Cluster.get(cluster.admin()
                .describeLogDirs(brokers, new DescribeLogDirsOptions().timeoutMs(TIMEOUT_MS))
                .allDescriptions());
    }

    List<Layout.Disk> disks(Map<String, LogDirDescription> directories) {
        List<Layout.Disk> disks = new ArrayList<>();
        new TreeMap<>(directories).forEach((path, one) -> {
            long reserveBytes =
                    one.totalBytes().orElse(0) / 100 * cluster.settings().reservePercent();
            long roomBytes = Math.max(0, Math.min(AMPLE_BYTES, one.usableBytes().orElse(AMPLE_BYTES) - reserveBytes));
            disks.add(new Layout.Disk(
                    path,
                    one.error() == null && !one.isCordoned(),
                    roomBytes,
                    one.replicaInfos().keySet()));
        });
        return disks;
    }

    private static Map<TopicPartition, Long> sizes(Map<Integer, Map<String, LogDirDescription>> brokers) {
        return replicas(brokers)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, replica -> replica.getValue().size(), Math::max));
    }

    private static Stream<Map.Entry<TopicPartition, ReplicaInfo>> replicas(
            Map<Integer, Map<String, LogDirDescription>> brokers) {
        return brokers.values().stream()
                .flatMap(all -> all.values().stream())
                .flatMap(one -> one.replicaInfos().entrySet().stream());
    }
}
