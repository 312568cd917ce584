package io.gregor.metadata.internal;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.VoterSet;

/**
 * Lets the voters stand in for a bootstrap server that is gone. Raft asks only {@code controller.quorum.bootstrap.servers}
 * for a new leader, so a broker would lose the quorum once those controllers have moved or been replaced. Shared: any
 * thread.
 */
final class BootstrapFallback extends ChannelInFront {
    private final Supplier<VoterSet> voters;

    /** Where the requests for a bootstrap server go. A substitute has the server's id, and so its connection. */
    private final Map<Node, Node> substitutes = new ConcurrentHashMap<>();

    BootstrapFallback(NetworkChannel channel, Supplier<VoterSet> voters) {
        super(channel);
        this.voters = voters;
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        Node server = request.destination();
        boolean isToBootstrapServer = server != null && server.id() < 0;
        if (!isToBootstrapServer) {
            return channel.send(request);
        }
        Node destination = substitutes.getOrDefault(server, server);
        return channel.send(new RaftRequest.Outbound(
                        request.correlationId(), request.data(), destination, request.createdTimeMs()))
                .thenApply(response -> {
                    if (response.data() instanceof FetchResponseData fetch && fetch.errorCode() != Errors.NONE.code()) {
                        substitutes.put(server, chooseFor(server));
                    }
                    return new RaftResponse.Inbound(response.correlationId(), response.data(), server);
                });
    }

    /** Chooses at random: requests also fail during the reconnect backoff, so turns could always skip the same voter. */
    private Node chooseFor(Node server) {
        List<Node> candidates = voters.get().voterNodes().stream()
                .flatMap(voter -> voter.listeners().address(listenerName()).stream())
                .map(address -> new Node(server.id(), address.getHostString(), address.getPort()))
                .toList();
        int choice = ThreadLocalRandom.current().nextInt(candidates.size() + 1);
        return choice == candidates.size() || candidates.contains(server) ? server : candidates.get(choice);
    }
}
