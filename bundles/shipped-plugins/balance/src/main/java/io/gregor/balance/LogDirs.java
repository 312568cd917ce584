package io.gregor.balance;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.TopicPartition;

/** The answers to DescribeLogDirs, by broker and path. Immutable. */
record LogDirs(Map<Integer, Map<String, LogDirDescription>> answers) {
    static final LogDirs NONE = new LogDirs(Map.of());

    record Log(String path, long sizeBytes) {}

    /** Empty if the broker has not answered. */
    Map<String, LogDirDescription> of(int brokerId) {
        return answers.getOrDefault(brokerId, Map.of());
    }

    /** A broker's log of a partition, or the future log that it fills on another disk. */
    Optional<Log> log(int brokerId, TopicPartition name, boolean isFuture) {
        return of(brokerId).entrySet().stream()
                .flatMap(
                        disk -> Stream.ofNullable(disk.getValue().replicaInfos().get(name))
                                .filter(replica -> replica.isFuture() == isFuture)
                                .map(replica -> new Log(disk.getKey(), replica.size())))
                .findFirst();
    }

    /** The size of each partition's largest replica, in a new map. */
    Map<TopicPartition, Long> sizes() {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        replicas()
                .forEach(replica ->
                        sizes.merge(replica.getKey(), replica.getValue().size(), Math::max));
        return sizes;
    }

    Set<TopicPartition> changingDisks() {
        return replicas()
                .filter(replica -> replica.getValue().isFuture())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private Stream<Map.Entry<TopicPartition, ReplicaInfo>> replicas() {
        return answers.values().stream()
                .flatMap(all -> all.values().stream())
                .flatMap(one -> one.replicaInfos().entrySet().stream());
    }
}
