package io.gregor.node.internal.start;

import java.util.function.Predicate;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/** The partitions that have a replica on this broker, in one image of the metadata. Immutable. */
public record OwnReplicas(MetadataImage image, int brokerId) {
    /**
     * The replicas that are outside the ISR and can rejoin it. One without a leader or in a failed directory cannot, and
     * one that a reassignment adds never was in it.
     *
     * @param logDirs how many are configured. If all are online, an unknown directory is a disk that was replaced
     */
    public long behind(int logDirs) {
        BrokerRegistration broker = image.cluster().broker(brokerId);
        return count(partition -> partition.hasLeader()
                && !Replicas.contains(partition.isr, brokerId)
                && !Replicas.contains(partition.addingReplicas, brokerId)
                && (broker == null
                        || broker.directories().size() >= logDirs
                        || broker.hasOnlineDir(partition.directory(brokerId))));
    }

    private long count(Predicate<PartitionRegistration> condition) {
        return image.topics().topicsById().values().stream()
                .flatMap(topic -> topic.partitions().values().stream())
                .filter(partition -> Replicas.contains(partition.replicas, brokerId))
                .filter(condition)
                .count();
    }
}
