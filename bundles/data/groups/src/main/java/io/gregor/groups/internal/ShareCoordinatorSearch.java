package io.gregor.groups.internal;

import java.util.List;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.persister.ShareCoordinatorMetadataCacheHelper;

/**
 * Finds the coordinator of a share partition for the persister: the leader of the matching partition of the state
 * topic. If the metadata has no leader, the persister asks a broker. Immutable.
 *
 * @param partitions maps a share partition to its partition of the state topic
 * @param listener the listener on which brokers are reached
 */
public record ShareCoordinatorSearch(
        MetadataCache metadata, ToIntFunction<SharePartitionKey> partitions, ListenerName listener)
        implements ShareCoordinatorMetadataCacheHelper {
    @Override
    public boolean containsTopic(String topic) {
        return metadata.contains(topic);
    }

    @Override
    public Node getShareCoordinator(SharePartitionKey key, String stateTopic) {
        if (!metadata.contains(stateTopic)) {
            return Node.noNode();
        }
        return metadata.getLeaderAndIsr(stateTopic, partitions.applyAsInt(key))
                .map(LeaderAndIsr::leader)
                .flatMap(leader -> metadata.getAliveBrokerNode(leader, listener))
                .orElse(Node.noNode());
    }

    @Override
    public List<Node> getClusterNodes() {
        return metadata.getAliveBrokerNodes(listener);
    }
}
