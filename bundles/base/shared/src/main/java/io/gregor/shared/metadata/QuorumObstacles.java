package io.gregor.shared.metadata;

import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.KRaftConfigs;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.VoterSet;

/**
 * Compares a node's file with the voters in its metadata log, so that {@code gregor check} and a node that waits for its quorum say the
 * same. Each method returns a line with the way out. Immutable.
 *
 * @param voters the last voters in the log, or the voters of a static quorum
 */
public record QuorumObstacles(NodeConfig config, VoterSet voters) {
    /** Finds the voters that lack the listener through which this node calls the controllers. Raft ends the node over such a leader. */
    public Optional<String> missingListener() {
        List<Integer> lacking = voters.voterIds().stream()
                .filter(id -> id != config.nodeId() && !addresses().containsKey(id))
                .sorted()
                .toList();
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of("voters=" + lacking + " have no listener="
                        + listener().value() + ", which is the first of "
                        + KRaftConfigs.CONTROLLER_LISTENER_NAMES_CONFIG + ": add that listener to each controller with"
                        + " listener:add --controller, while this node still runs with its previous file");
    }

    /** Finds a file that names none of the stored addresses, as after a restore on other machines. A name of a load balancer looks the same. */
    public Optional<String> otherAddresses() {
        List<String> ofFile =
                QuorumConfig.parseBootstrapServers(new QuorumConfig(config.values()).bootstrapServers()).stream()
                        .map(QuorumObstacles::text)
                        .toList();
        Map<Integer, String> stored = addresses();
        boolean isAlone = stored.keySet().stream().allMatch(id -> id == config.nodeId());
        return isAlone || ofFile.isEmpty() || stored.values().stream().anyMatch(ofFile::contains)
                ? Optional.empty()
                : Optional.of("the metadata log has voters="
                        + stored.entrySet().stream()
                                .map(voter -> voter.getKey() + "@" + voter.getValue())
                                .collect(Collectors.joining(","))
                        + ", and " + QuorumConfig.QUORUM_BOOTSTRAP_SERVERS_CONFIG + " has none of these addresses;"
                        + " if all controllers have moved, as in a restore, run gregor recover");
    }

    /** Finds SCRAM between controllers. A controller learns the users from the quorum, so such controllers elect no first leader. */
    public Optional<String> scram() {
        String mechanism = config.values().getString(KRaftConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL_CONFIG);
        boolean hasScram = ScramMechanism.isScram(mechanism)
                && config.roles().contains(Role.CONTROLLER)
                && config.listeners(Role.CONTROLLER).stream()
                        .anyMatch(own -> ListenerName.normalised(own.listener()).equals(listener())
                                && own.securityProtocol().name().startsWith("SASL"));
        return hasScram && voters.size() > 1 ? Optional.of(againstScram(mechanism)) : Optional.empty();
    }

    /** Says why the controllers cannot log in with this mechanism of SCRAM. */
    public static String againstScram(String mechanism) {
        return KRaftConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL_CONFIG + "=" + mechanism
                + " cannot work between controllers, which know the SCRAM users only"
                + " once they have a quorum: use PLAIN, or client certificates";
    }

    private ListenerName listener() {
        return config.controllerListeners().getFirst();
    }

    private Map<Integer, String> addresses() {
        Map<Integer, String> addresses = new TreeMap<>();
        voters.voterIds()
                .forEach(id -> voters.listeners(id).address(listener()).ifPresent(at -> addresses.put(id, text(at))));
        return addresses;
    }

    private static String text(InetSocketAddress address) {
        return Utils.formatAddress(address.getHostString().toLowerCase(Locale.ROOT), address.getPort());
    }
}
