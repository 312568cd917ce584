package io.gregor.handlers.data.internal;

import io.gregor.internal.replication.Replicas;
import io.gregor.internal.replication.Replicas.KnownLeader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.metadata.MetadataCache;

/**
 * Collects the endpoints of the leaders to which one response redirects the client (KIP-951).
 * Owned by the thread that responds.
 */
public final class LeaderEndpoints {
    private final Replicas replicas;
    private final MetadataCache cache;
    private final ListenerName listener;
    private final Map<Integer, Node> nodes = new LinkedHashMap<>();

    /** Uses the endpoints of the listener on which the client connected. */
    public LeaderEndpoints(Replicas replicas, MetadataCache cache, ListenerName listener) {
        this.replicas = replicas;
        this.cache = cache;
        this.listener = listener;
    }

    /** Returns the partition's leader and remembers its endpoint. */
    public KnownLeader of(TopicPartition partition) {
        KnownLeader leader = replicas.leader(partition);
        cache.getAliveBrokerNode(leader.leaderId(), listener).ifPresent(node -> nodes.put(node.id(), node));
        return leader;
    }

    /** The endpoints of all leaders looked up so far. */
    public List<Node> nodes() {
        return new ArrayList<>(nodes.values());
    }
}
