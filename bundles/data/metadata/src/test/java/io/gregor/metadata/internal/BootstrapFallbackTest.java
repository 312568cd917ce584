package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.NetworkChannel;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.VoterSet;
import org.junit.jupiter.api.Test;

class BootstrapFallbackTest implements NetworkChannel {
    private static final ListenerName LISTENER = new ListenerName("CONTROLLER");
    private static final VoterSet VOTERS = VoterSet.fromInetSocketAddresses(
            LISTENER,
            Map.of(
                    1,
                    InetSocketAddress.createUnresolved("one", 9093),
                    2,
                    InetSocketAddress.createUnresolved("two", 9093)));

    private final BootstrapFallback fallback = new BootstrapFallback(this, () -> VOTERS);
    private final List<String> asked = new ArrayList<>();
    private String reachable = "two";

    @Test
    void aVoterStandsInForAServerThatIsGone() {
        fetchOften(-2, "gone");

        assertThat(asked).startsWith("gone").endsWith("two", "two", "two");
    }

    @Test
    void theServerIsAskedAgainWhenTheVotersAreGone() {
        fetchOften(-2, "server");
        reachable = "server";

        fetchOften(-2, "server");

        assertThat(asked).endsWith("server", "server", "server");
    }

    @Test
    void aServerThatIsAVoterHasNoSubstitute() {
        fetchOften(-2, "one");

        assertThat(asked).containsOnly("one");
    }

    @Test
    void aRequestForTheLeaderGoesNowhereElse() {
        fetchOften(3, "leader");

        assertThat(asked).containsOnly("leader");
    }

    private void fetchOften(int id, String host) {
        Node server = new Node(id, host, 9093);
        for (int i = 0; i < 200; i++) {
            assertThat(fallback.send(new RaftRequest.Outbound(i, new FetchRequestData(), server, 0)))
                    .isCompletedWithValueMatching(response -> response.source().equals(server));
        }
    }

    @Override
    public CompletionStage<RaftResponse.Inbound> send(RaftRequest.Outbound request) {
        Node destination = request.destination();
        asked.add(destination.host());
        Errors error = destination.host().equals(reachable) ? Errors.NONE : Errors.BROKER_NOT_AVAILABLE;
        return CompletableFuture.completedFuture(new RaftResponse.Inbound(
                request.correlationId(), RaftUtil.errorResponse(ApiKeys.FETCH, error), destination));
    }

    @Override
    public int newCorrelationId() {
        return 0;
    }

    @Override
    public ListenerName listenerName() {
        return LISTENER;
    }

    @Override
    public void close() {}
}
