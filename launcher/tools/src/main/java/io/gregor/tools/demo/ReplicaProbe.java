package io.gregor.tools.demo;

import io.gregor.tools.demo.ReplicaView.State;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/**
 * Asks the brokers for the state of a topic's only partition. It sends the requests itself, because the admin client cannot
 * ask a follower for its end offset. Immutable.
 */
record ReplicaProbe(List<LocalNode> brokers, TopicPartition partition) {
    private static final int TIMEOUT_MS = 2_000;

    /** One view for each broker. The leader and the ISR are those of the first broker that knows the partition. */
    List<ReplicaView> read() {
        List<LocalNode> ready = brokers.stream().filter(LocalNode::isReady).toList();
        MetadataResponsePartition metadata = ready.stream()
                .flatMap(this::metadata)
                .findFirst()
                .orElseGet(() -> new MetadataResponsePartition().setLeaderId(MetadataResponse.NO_LEADER_ID));
        // The leader is asked last, or a follower could seem to be ahead of it.
        return brokers.stream()
                .sorted(Comparator.comparing(broker -> broker.id() == metadata.leaderId()))
                .map(broker -> ready.contains(broker) ? running(broker, metadata) : down(broker))
                .sorted(Comparator.comparingInt(ReplicaView::broker))
                .toList();
    }

    private ReplicaView running(LocalNode broker, MetadataResponsePartition metadata) {
        State follower = metadata.isrNodes().contains(broker.id()) ? State.IN_SYNC : State.OUT_OF_SYNC;
        State state = metadata.leaderId() == broker.id() ? State.LEADER : follower;
        return new ReplicaView(broker.id(), broker.address(), state, endOffset(broker));
    }

    private static ReplicaView down(LocalNode broker) {
        State state = broker.isStarted() ? State.STARTING : State.KILLED;
        return new ReplicaView(broker.id(), broker.address(), state, OptionalLong.empty());
    }

    private Stream<MetadataResponsePartition> metadata(LocalNode broker) {
        MetadataRequest request = new MetadataRequest.Builder(List.of(partition.topic()), false).build();
        return ask(broker, request, MetadataResponse.class).stream()
                .flatMap(response -> response.data().topics().stream())
                .flatMap(topic -> topic.partitions().stream());
    }

    private OptionalLong endOffset(LocalNode broker) {
        ListOffsetsPartition latest = new ListOffsetsPartition()
                .setPartitionIndex(partition.partition())
                .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP);
        ListOffsetsRequest request = ListOffsetsRequest.Builder.forReplica(
                        ApiKeys.LIST_OFFSETS.latestVersion(false), ListOffsetsRequest.DEBUGGING_REPLICA_ID)
                .setTargetTimes(List.of(
                        new ListOffsetsTopic().setName(partition.topic()).setPartitions(List.of(latest))))
                .build();
        return ask(broker, request, ListOffsetsResponse.class).stream()
                .flatMap(response -> response.topics().stream())
                .flatMap(topic -> topic.partitions().stream())
                .filter(found -> found.errorCode() == Errors.NONE.code())
                .mapToLong(ListOffsetsPartitionResponse::offset)
                .findFirst();
    }

    private static <T> Optional<T> ask(LocalNode broker, AbstractRequest request, Class<T> type) {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "gregor-demo", 0);
        ByteBuffer body = request.serializeWithHeader(header);
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + body.remaining())
                .putInt(body.remaining())
                .put(body);
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), broker.port()), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(Utils.toArray(frame.flip()));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] response = new byte[in.readInt()];
            in.readFully(response);
            return Optional.of(type.cast(AbstractResponse.parseResponse(ByteBuffer.wrap(response), header)));
        } catch (IOException noResponse) {
            return Optional.empty();
        }
    }
}
