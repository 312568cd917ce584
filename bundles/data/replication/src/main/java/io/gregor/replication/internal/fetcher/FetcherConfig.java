package io.gregor.replication.internal.fetcher;

import io.gregor.internal.node.NodeConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.ReplicationConfigs;

/**
 * The settings of the replica fetchers. Those not listed are the {@code replica.fetch.*} keys. Immutable.
 *
 * @param listener the name of the inter-broker listener
 * @param fetchers {@code num.replica.fetchers}, the threads for each leader
 * @param fromLastTieredOffset {@code follower.fetch.last.tiered.offset.enable}
 */
public record FetcherConfig(
        String listener,
        int fetchers,
        boolean fromLastTieredOffset,
        int maxWaitMs,
        int minBytes,
        int maxBytes,
        int responseMaxBytes,
        int backoffMs) {

    public static FetcherConfig of(NodeConfig node) {
        AbstractKafkaConfig values = node.values();
        return new FetcherConfig(
                node.interBrokerListener().value(),
                Math.max(1, values.getInt(ReplicationConfigs.NUM_REPLICA_FETCHERS_CONFIG)),
                values.getBoolean(ReplicationConfigs.FOLLOWER_FETCH_LAST_TIERED_OFFSET_ENABLE_CONFIG),
                values.getInt(ReplicationConfigs.REPLICA_FETCH_WAIT_MAX_MS_CONFIG),
                values.getInt(ReplicationConfigs.REPLICA_FETCH_MIN_BYTES_CONFIG),
                values.getInt(ReplicationConfigs.REPLICA_FETCH_MAX_BYTES_CONFIG),
                values.getInt(ReplicationConfigs.REPLICA_FETCH_RESPONSE_MAX_BYTES_CONFIG),
                values.getInt(ReplicationConfigs.REPLICA_FETCH_BACKOFF_MS_CONFIG));
    }

    /** The number of the thread that fetches a partition, by Kafka's formula. */
    int fetcherId(TopicPartition partition) {
        return Utils.abs(31 * partition.topic().hashCode() + partition.partition()) % fetchers;
    }
}
