package io.gregor.metadata.internal.mistake;

import io.gregor.internal.node.Role;
import io.gregor.shared.metadata.QuorumObstacles;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.raft.QuorumConfig;

/**
 * Knows the addresses at which this node looks for a controller of its cluster and finds something else. It reports each
 * kind once, and again only after it was mended. It refuses a start if all addresses are wrong. Shared: any thread.
 */
public final class WrongServers {
    private final Member member;
    private final BooleanSupplier hasMetadata;
    private final Map<String, Kind> wrong = new ConcurrentSkipListMap<>();
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private volatile boolean isStarting;
    private volatile Optional<String> staticQuorum = Optional.empty();
    private volatile Optional<String> lowerEpoch = Optional.empty();

    /** What answers at the address. */
    public enum Kind {
        OTHER_CLUSTER,
        BROKER_LISTENER
    }

    /** A node is not starting if this bundle has replaced another version. */
    public WrongServers(Member member, BooleanSupplier hasMetadata, boolean isStarting) {
        this.member = member;
        this.hasMetadata = hasMetadata;
        this.isStarting = isStarting;
    }

    /** A controller with metadata stays even then: the others may be the ones that were formatted by mistake. */
    public void found(Node server, Kind kind) {
        String address = Member.address(server);
        boolean isNewKind = !wrong.containsValue(kind);
        if (wrong.put(address, kind) == kind) {
            return;
        }
        Set<String> others = otherControllers();
        boolean mayEnd = isStarting && !(member.isController() && hasMetadata.getAsBoolean());
        if (mayEnd && !others.isEmpty() && wrong.keySet().containsAll(others)) {
            end(line(address, kind));
        } else if (isNewKind) {
            member.error().accept(line(address, kind));
        }
    }

    /** A controller of this cluster has responded. */
    public void foundController(Node server) {
        if (!wrong.isEmpty()) {
            wrong.remove(Member.address(server));
        }
    }

    /** A leader has a lower epoch than this node. That passes after an election, but lasts if this node has followed another quorum. */
    public void foundLowerEpoch(Node leader) {
        lowerEpoch = Optional.of("the controller at " + Member.address(leader)
                + " has a lower epoch than this node has seen, so this node cannot fetch from it; if that lasts, stop this node,"
                + " delete " + Topic.CLUSTER_METADATA_TOPIC_PARTITION
                + "/quorum-state in its metadata directory, and start it");
    }

    /** This node has fetched from its leader. */
    public void joined() {
        lowerEpoch = Optional.empty();
        isStarting = false;
    }

    /**
     * Reports a broker that has its leader's whole log and still knows no voter. A static quorum has its voters only in the
     * configuration, and a broker registers only with a voter that it knows.
     */
    public void caughtUp(int leaderId, Node leader) {
        if (staticQuorum.isEmpty() && knowsNoVoter() && !member.isController()) {
            staticQuorum = Optional.of("the controller at " + Member.address(leader)
                    + " has a static quorum, which a broker cannot join by "
                    + QuorumConfig.QUORUM_BOOTSTRAP_SERVERS_CONFIG
                    + ": replace that key with the list of all voters; if that controller is the only one, it is "
                    + QuorumConfig.QUORUM_VOTERS_CONFIG + "=" + leaderId + "@" + Member.address(leader));
            staticQuorum.ifPresent(member.error());
        }
    }

    private boolean knowsNoVoter() {
        return member.voters().get().voterIds().isEmpty();
    }

    /** Another process leads the quorum under this node's id. Raft cannot follow it. */
    public void foundTwin(Node leader) {
        end("node.id=" + member.config().nodeId() + " is also the id of the active controller at "
                + Member.address(leader) + ": " + Member.OTHER_ID);
    }

    /** Reports initial voters that cannot work. The rules of a start warn of the static ones. */
    public void checkInitialVoters() {
        if (member.settings().voters().isEmpty()) {
            ofVoters().ifPresent(member.error());
        }
        obstacles().scram().ifPresent(member.error());
        obstacles().missingListener().ifPresent(member.error());
    }

    /** A mistake that may keep this node from its quorum now. */
    public Optional<String> obstacle() {
        return wrong.entrySet().stream()
                .findFirst()
                .map(first -> line(first.getKey(), first.getValue()))
                .or(() -> staticQuorum.filter(line -> knowsNoVoter()))
                .or(() -> lowerEpoch)
                .or(this::ofVoters)
                .or(() -> obstacles().scram())
                .or(() -> obstacles().otherAddresses());
    }

    /** Names a controller that no longer accepts plain text. Only a node that has not reached its leader asks, because the check blocks. */
    public Optional<String> tlsOnly() {
        return isStarting
                ? TlsOnly.among(
                        otherControllers(),
                        member.config().controllerListeners().getFirst())
                : Optional.empty();
    }

    private QuorumObstacles obstacles() {
        return new QuorumObstacles(member.config(), member.voters().get());
    }

    private void end(String line) {
        if (!hasEnded.getAndSet(true)) {
            member.fatal().accept(line);
        }
    }

    private String line(String address, Kind kind) {
        String source = source(address);
        if (kind == Kind.BROKER_LISTENER) {
            return source + " has " + address + ", which is a broker's listener for clients: write the port of that"
                    + " node's listener " + controllerListener() + " there";
        }
        return "cluster.id=" + member.identity().clusterId() + " of this node is not that of the controller at "
                + address + ": correct " + source + " if that is another cluster; "
                + (hasMetadata.getAsBoolean()
                        ? "else give that controller its old disk, or format it with this id, which loses what it"
                                + " holds; do not format this node, which has its cluster's metadata"
                        : "else all nodes need one id: empty the log directories of the node with the wrong one, which"
                                + " loses what they hold, and format it with the cluster.id in the others'"
                                + " meta.properties");
    }

    private Optional<String> ofVoters() {
        boolean isStatic = !member.settings().voters().isEmpty();
        if (!isStatic && hasMetadata.getAsBoolean()) {
            return Optional.empty(); // this quorum has worked, and a new voter may have the address of a dead one
        }
        String source = isStatic ? QuorumConfig.QUORUM_VOTERS_CONFIG : "the voter set of --initial-controllers";
        String wayOut = "give each voter the host and port of its own listener " + controllerListener()
                + (isStatic ? "" : ", and format all controllers again, which loses the metadata that they have");
        Map<Integer, InetSocketAddress> voters = member.voterAddresses();
        Map<String, List<Integer>> ids = new TreeMap<>();
        voters.forEach((id, address) -> ids.computeIfAbsent(Member.address(address), first -> new ArrayList<>())
                .add(id));
        return ids.entrySet().stream()
                .filter(shared -> shared.getValue().size() > 1)
                .map(shared -> "voters=" + shared.getValue() + " have the same address=" + shared.getKey())
                .findFirst()
                .or(() -> Optional.ofNullable(voters.get(member.config().nodeId()))
                        .filter(own -> listens(Role.BROKER, own.getPort()) && !listens(Role.CONTROLLER, own.getPort()))
                        .map(own -> "this node has its clients' port=" + own.getPort()))
                .map(fact -> fact + " in " + source + ": " + wayOut);
    }

    private boolean listens(Role role, int port) {
        return member.config().roles().contains(role)
                && member.config().listeners(role).stream().anyMatch(listener -> listener.port() == port);
    }

    private String controllerListener() {
        return member.config().controllerListeners().get(0).value();
    }

    private String source(String address) {
        if (bootstrapServers().contains(address)) {
            return QuorumConfig.QUORUM_BOOTSTRAP_SERVERS_CONFIG;
        }
        return member.settings().voters().isEmpty() ? "the voter set" : QuorumConfig.QUORUM_VOTERS_CONFIG;
    }

    private List<String> bootstrapServers() {
        return QuorumConfig.parseBootstrapServers(member.settings().bootstrapServers()).stream()
                .map(Member::address)
                .toList();
    }

    private Set<String> otherControllers() {
        Set<String> others = new HashSet<>(bootstrapServers());
        Map<Integer, InetSocketAddress> voters = member.voterAddresses();
        voters.values().forEach(address -> others.add(Member.address(address)));
        if (member.isController()) {
            Optional.ofNullable(voters.get(member.config().nodeId()))
                    .ifPresent(own -> others.remove(Member.address(own)));
            member.config().advertisedListeners(Role.CONTROLLER).stream()
                    .filter(own -> own.host() != null)
                    .forEach(own -> others.remove(Member.address(own.host(), own.port())));
        }
        return others;
    }
}
