package io.gregor.replication.internal.status;

import io.gregor.replication.internal.fetcher.FetchStatus;
import io.gregor.replication.internal.fetcher.ReplicaFetcherManager;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.partition.Partitions;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.server.replica.Replica;

/** Reads {@link LocalReplicas} from this broker's partitions and fetchers. Shared: any thread. */
record HostedReplicas(Partitions partitions, ReplicaFetcherManager fetchers) implements LocalReplicas {
    @Override
    public Optional<Follower> follower(TopicPartition name, int brokerId) {
        Partition partition = partitions.online(name);
        if (partition == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(partition.replicas().remote(brokerId))
                .map(Replica::stateSnapshot)
                .map(state -> new Follower(
                        state.logEndOffset(),
                        state.lastFetchTimeMs(),
                        partition.replicas().lastThrottledMs(brokerId)));
    }

    @Override
    public Optional<FetchStatus> fetcher(TopicPartition name) {
        return fetchers.status(name);
    }
}
