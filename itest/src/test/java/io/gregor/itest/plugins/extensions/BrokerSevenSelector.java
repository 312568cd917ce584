package io.gregor.itest.plugins.extensions;

import java.util.Optional;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.replica.ClientMetadata;
import org.apache.kafka.common.replica.PartitionView;
import org.apache.kafka.common.replica.ReplicaSelector;
import org.apache.kafka.common.replica.ReplicaView;

/** Sends every consumer to broker 7. Immutable. */
public final class BrokerSevenSelector implements ReplicaSelector {
    @Override
    public Optional<ReplicaView> select(TopicPartition partition, ClientMetadata client, PartitionView replicas) {
        return Optional.of(new ReplicaView.DefaultReplicaView(new Node(7, "localhost", 0), 0, 0));
    }
}
