package io.gregor.transactions.internal;

import io.gregor.shared.metadata.MetadataSubscriber;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.TransactionVersion;

/**
 * The coordinator's view of the metadata: partition leaders and {@code transaction.version}. It is updated before the
 * coordinator receives a metadata change. Shared: any thread reads; the metadata loader's thread writes.
 */
public final class PartitionLeaders {
    private final Supplier<ListenerName> interBroker;
    private volatile MetadataImage image = MetadataImage.EMPTY;

    /** Whether a partition can receive a marker. */
    enum Status {
        /** The partition has a reachable leader. */
        LED,
        /** The partition has no reachable leader at the moment. */
        LEADERLESS,
        /** The partition was deleted. */
        DELETED
    }

    /** The destination of a partition's marker. {@code node} is {@link Node#noNode} without a leader. */
    record Leader(Status status, Node node) {
        private static final Leader LEADERLESS = new Leader(Status.LEADERLESS, Node.noNode());
        private static final Leader DELETED = new Leader(Status.DELETED, Node.noNode());
    }

    /** Starts with an empty metadata image. */
    public PartitionLeaders(Supplier<ListenerName> interBroker) {
        this.interBroker = interBroker;
    }

    /** Returns a subscriber that updates this view and then calls {@code next}. */
    public MetadataSubscriber before(MetadataSubscriber next) {
        return new MetadataSubscriber() {
            @Override
            public void begin(MetadataDelta delta, MetadataImage first) throws Exception {
                image = first;
                next.begin(delta, first);
            }

            @Override
            public void follow(MetadataDelta delta, MetadataImage changed) {
                image = changed;
                next.follow(delta, changed);
            }
        };
    }

    /** The leader of a partition. */
    Leader of(TopicPartition partition) {
        MetadataImage current = image;
        TopicImage topic = current.topics().getTopic(partition.topic());
        PartitionRegistration known = topic == null ? null : topic.partitions().get(partition.partition());
        if (known == null) {
            return Leader.DELETED;
        }
        BrokerRegistration broker = current.cluster().broker(known.leader);
        Optional<Node> node = broker == null || broker.fenced()
                ? Optional.empty()
                : broker.node(interBroker.get().value());
        return node.map(reached -> new Leader(Status.LED, reached)).orElse(Leader.LEADERLESS);
    }

    /** {@code transaction.version} of the cluster. */
    public TransactionVersion serverVersion() {
        short level = image.features().finalizedVersions().getOrDefault(TransactionVersion.FEATURE_NAME, (short) 0);
        return TransactionVersion.fromFeatureLevel(level);
    }
}
