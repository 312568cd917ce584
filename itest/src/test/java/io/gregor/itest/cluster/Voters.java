package io.gregor.itest.cluster;

import static io.gregor.itest.cluster.Waits.get;
import static io.gregor.itest.cluster.Waits.soon;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;

/** The calls of {@code kafka-metadata-quorum}. Immutable. */
public record Voters(Admin admin) {
    public int leader() {
        return describe().leaderId();
    }

    /** The port of the listener CONTROLLER of each voter, as the leader knows it. */
    public Map<Integer, Integer> ports() {
        QuorumInfo quorum = describe();
        Map<Integer, Integer> ports = new TreeMap<>();
        for (QuorumInfo.ReplicaState voter : quorum.voters()) {
            quorum.nodes().get(voter.replicaId()).endpoints().stream()
                    .filter(endpoint -> endpoint.listener().equals("CONTROLLER"))
                    .forEach(endpoint -> ports.put(voter.replicaId(), endpoint.port()));
        }
        return ports;
    }

    /** Waits until the controller is an observer, and makes it a voter. */
    public void add(int id, int port) {
        Uuid directory = soon().until(() -> directoryOf(id, describe().observers()), Optional::isPresent)
                .orElseThrow();
        get(admin.addRaftVoter(id, directory, Set.of(new RaftVoterEndpoint("CONTROLLER", "127.0.0.1", port)))
                .all());
    }

    public void remove(int id) {
        get(admin.removeRaftVoter(id, directoryOf(id, describe().voters()).orElseThrow())
                .all());
    }

    private static Optional<Uuid> directoryOf(int id, List<QuorumInfo.ReplicaState> replicas) {
        return replicas.stream()
                .filter(replica -> replica.replicaId() == id)
                .map(QuorumInfo.ReplicaState::replicaDirectoryId)
                .findFirst();
    }

    private QuorumInfo describe() {
        return get(admin.describeMetadataQuorum().quorumInfo());
    }
}
