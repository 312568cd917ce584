package io.gregor.broker.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.junit.jupiter.api.Test;

class QuorumHighWatermarkTest {
    private static final int LEADER = 1;
    private static final int OBSERVER = 2;
    private static final long LOCAL = 10;

    private FetchRequest sent;
    private ControllerRequestCompletionHandler handler;

    @Test
    void theLeaderReadsItsOwn() {
        assertThat(readOn(LEADER)).isCompletedWithValue(LOCAL);
        assertThat(sent).isNull();
    }

    @Test
    void anotherNodeFetchesWithoutWaitingAndWithoutAReplicaId() {
        CompletableFuture<Long> read = readOn(OBSERVER);

        respond(12);

        assertThat(read).isCompletedWithValue(12L);
        assertThat(sent.replicaId()).isNegative();
        assertThat(sent.maxWait()).isZero();
    }

    @Test
    void usesTheLocalOneIfTheLeaderReturnsNone() {
        CompletableFuture<Long> read = readOn(OBSERVER);

        respond(-1);

        assertThat(read).isCompletedWithValue(LOCAL);
    }

    @Test
    void usesTheLocalOneAfterATimeout() {
        CompletableFuture<Long> read = readOn(OBSERVER);

        handler.onTimeout();

        assertThat(read).isCompletedWithValue(LOCAL);
    }

    @Test
    void asksAgainInTheEpochOfANewLeader() {
        CompletableFuture<Long> read = readOn(OBSERVER);
        PartitionData fenced = new PartitionData().setHighWatermark(-1);
        fenced.currentLeader().setLeaderId(LEADER).setLeaderEpoch(4);

        respond(fenced);
        respond(12);

        assertThat(sent.data().topics().get(0).partitions().get(0).currentLeaderEpoch())
                .isEqualTo(4);
        assertThat(read).isCompletedWithValue(12L);
    }

    private void respond(long highWatermark) {
        respond(new PartitionData().setHighWatermark(highWatermark));
    }

    private void respond(PartitionData partition) {
        var topic = new FetchableTopicResponse().setPartitions(List.of(partition));
        FetchResponse body = FetchResponse.of(new FetchResponseData().setResponses(List.of(topic)));
        handler.onComplete(new ClientResponse(null, null, "1", 1, 2, false, null, null, body));
    }

    private CompletableFuture<Long> readOn(int nodeId) {
        RaftClient<?> raft = fake(
                RaftClient.class,
                (proxy, method, arguments) -> method.getName().equals("highWatermark")
                        ? OptionalLong.of(LOCAL)
                        : new LeaderAndEpoch(OptionalInt.of(LEADER), 3));
        var channel = fake(NodeToControllerChannelManager.class, (proxy, method, arguments) -> {
            sent = (FetchRequest) ((AbstractRequest.Builder<?>) arguments[0]).build();
            handler = (ControllerRequestCompletionHandler) arguments[1];
            return null;
        });
        return new QuorumHighWatermark(nodeId, raft, channel, Images.served(new ManualScheduler())).read();
    }

    private static <T> T fake(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }
}
