package io.gregor.cluster;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.cluster.ClusterNode;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.liveness.Ports;
import io.gregor.shared.payload.JsonPayload;
import io.gregor.shared.peer.Answers;
import io.gregor.shared.peer.Question;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.network.SocketServerConfigs;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Has the other nodes connect to a controller's new address before that address is stored. A voter that nobody reaches could not be told to
 * take the change back. Shared: any thread.
 */
@Component(immediate = true, property = PeerOperation.NAME + "=" + AddressTrial.OPERATION)
public final class AddressTrial implements NodeReconfigurable, PeerOperation {
    static final String OPERATION = "controller.address";

    private static final Question<Address, Ports> QUESTION = Question.json(OPERATION, Ports.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** One attempt waits only briefly, and a busy machine must not refuse a good address. */
    private static final int ATTEMPTS = 4;

    private final Peers peers;

    /** The names of the components are the protocol between nodes. Immutable. */
    record Address(String host, int port) {}

    /** Called by Declarative Services. */
    @Activate
    public AddressTrial(@Reference Peers peers) {
        this.peers = peers;
    }

    @Override
    public boolean owns(String key) {
        return key.equals(SocketServerConfigs.LISTENERS_CONFIG)
                || key.equals(SocketServerConfigs.ADVERTISED_LISTENERS_CONFIG);
    }

    @Override
    public boolean triesOtherParts() {
        return true;
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        List<String> warnings = address(change.after())
                .filter(next -> !change.isReplay() && !address(change.before()).equals(Optional.of(next)))
                .map(this::tryFromOthers)
                .orElse(List.of());
        return new PreparedChange() {
            @Override
            public CompletableFuture<String> commit() {
                return CompletableFuture.completedFuture("");
            }

            @Override
            public void undo() {
                // The trial leaves nothing open.
            }

            @Override
            public List<String> warnings() {
                return warnings;
            }
        };
    }

    private static Optional<Address> address(NodeConfig config) {
        return config.advertisedListeners(Role.CONTROLLER).stream()
                .findFirst()
                .filter(first -> !Utils.isBlank(first.host()) && first.port() > 0)
                .map(first -> new Address(first.host(), first.port()));
    }

    /** Returns a warning about the nodes that cannot be asked. Those nodes refuse nothing, because the change may be what repairs the cluster. */
    private List<String> tryFromOthers(Address address) {
        List<Integer> others = peers.nodes().stream()
                .filter(node -> !node.isLocal())
                .map(ClusterNode::id)
                .toList();
        Answers<Ports> answers = Answers.await(QUESTION.ask(peers, others, address, LIMIT));
        List<Integer> cutOff = answers.values().entrySet().stream()
                .filter(answer -> answer.getValue() != Ports.ACCEPT)
                .map(Map.Entry::getKey)
                .toList();
        String text = Utils.formatAddress(address.host(), address.port());
        if (!cutOff.isEmpty()) {
            throw new ConfigException("nodes=" + cutOff + " cannot connect to this controller at address=" + text
                    + ": check the advertised host and port, and the firewall");
        }
        return answers.failures().isEmpty()
                ? List.of()
                : List.of("nodes=" + answers.failures().keySet() + " could not be asked to try address=" + text
                        + ", so check that they reach it");
    }

    @Override
    public boolean needsSecret(String operation) {
        return false;
    }

    /** With that right, the caller could as well advertise the address, and so make this node connect to it. */
    @Override
    public boolean needsAlterConfigs(String operation) {
        return true;
    }

    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        Address address = JsonPayload.read(payload, Address.class);
        Ports found = Ports.SILENT;
        for (int attempt = 0; attempt < ATTEMPTS && found == Ports.SILENT; attempt++) {
            found = Ports.at(address.host(), address.port()).join();
        }
        return CompletableFuture.completedFuture(JsonPayload.write(found));
    }
}
