package io.gregor.replication.internal.damage;

import io.gregor.internal.metadata.BrokerClients;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Reads other replicas over the inter-broker listener. With the debugging replica id a follower serves a Fetch too, also
 * on Kafka's brokers, and a leader does not take it for the progress of a follower. Owned by the healer thread.
 */
public final class RemoteReplicas implements OtherReplicas {
    private static final int TIMEOUT_MS = 10_000;
    private static final int POLL_MS = 100;
    private static final int FETCH_BYTES = 1024 * 1024;

    private final BrokerClients clients;
    private final BiPredicate<Integer, TopicIdPartition> healing;
    private final BooleanSupplier isStopping;
    private @Nullable NetworkClient client;

    /** Connects with the first read. A read fails soon after {@code isStopping}. */
    public RemoteReplicas(
            BrokerClients clients, BiPredicate<Integer, TopicIdPartition> healing, BooleanSupplier isStopping) {
        this.clients = clients;
        this.healing = healing;
        this.isStopping = isStopping;
    }

    @Override
    public MemoryRecords read(int brokerId, TopicIdPartition partition, long offset) throws IOException {
        Node node = clients.metadata()
                .getAliveBrokerNode(brokerId, clients.listener())
                .orElseThrow(() -> new IOException("is not running"));
        FetchResponseData response = ((FetchResponse) send(node, request(partition, offset))).data();
        FetchResponseData.PartitionData data = response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .findFirst()
                .orElseThrow(() -> new IOException("responds without the partition"));
        if (data.errorCode() != Errors.NONE.code()) {
            throw new IOException("responds with " + Errors.forCode(data.errorCode()));
        }
        return (MemoryRecords) FetchResponse.recordsOrFail(data);
    }

    /** The version has topic ids, so a topic that was made again does not respond in place of the deleted one. */
    private AbstractRequest.Builder<?> request(TopicIdPartition partition, long offset) {
        short version = clients.metadata().metadataVersion().fetchRequestVersion();
        FetchRequest.PartitionData wanted = new FetchRequest.PartitionData(
                partition.topicId(), offset, FetchRequest.INVALID_LOG_START_OFFSET, FETCH_BYTES, Optional.empty());
        return new FetchRequest.Builder(
                        version,
                        version,
                        FetchRequest.DEBUGGING_CONSUMER_ID,
                        -1,
                        0,
                        0,
                        Map.of(partition.topicPartition(), wanted))
                .setMaxBytes(FETCH_BYTES);
    }

    private AbstractResponse send(Node node, AbstractRequest.Builder<?> request) throws IOException {
        if (client == null) {
            client = clients.openQuiet("replica-healer");
        }
        NetworkClient open = client;
        Time time = Time.SYSTEM;
        boolean isSent = false;
        long deadlineMs = time.hiResClockMs() + TIMEOUT_MS;
        while (time.hiResClockMs() < deadlineMs && !isStopping.getAsBoolean()) {
            if (!isSent && open.ready(node, time.milliseconds())) {
                open.send(
                        open.newClientRequest(node.idString(), request, time.milliseconds(), true),
                        time.milliseconds());
                isSent = true;
            }
            for (ClientResponse response : open.poll(POLL_MS, time.milliseconds())) {
                if (response.hasResponse()) {
                    return response.responseBody();
                }
            }
            if (open.connectionFailed(node)) {
                break;
            }
        }
        // A late response must not be taken for that of the next request.
        disconnect();
        throw new IOException("does not respond at " + Utils.formatAddress(node.host(), node.port()));
    }

    @Override
    public boolean isHealing(int brokerId, TopicIdPartition partition) {
        return healing.test(brokerId, partition);
    }

    @Override
    public void disconnect() {
        Utils.closeQuietly(client, "client of the healer");
        client = null;
    }
}
