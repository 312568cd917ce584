package io.gregor.replication.internal.status;

import io.gregor.testing.Fake;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.RequestCompletionHandler;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.utils.Time;

/** Brokers behind a network client, each with a log of orders-0 in records of 100 bytes. Owned by the test thread. */
final class FakeBrokers {
    final Set<Integer> refusing = new HashSet<>();
    final Set<Integer> silent = new HashSet<>();
    final Set<Integer> denying = new HashSet<>();
    final Set<Integer> failedDisks = new HashSet<>();
    final Set<Integer> asked = new HashSet<>();
    int opened;
    int closed;

    private final Map<Integer, LongSupplier> sizes = new HashMap<>();
    private final Time time;

    FakeBrokers(Time time) {
        this.time = time;
    }

    /** Gives a broker a log of this size, which grows at this rate. */
    void log(int id, long bytes, long bytesPerSecond) {
        long startMs = time.milliseconds();
        sizes.put(id, () -> bytes + (time.milliseconds() - startMs) * bytesPerSecond / 1000);
    }

    KafkaClient open() {
        opened++;
        return Fake.of(KafkaClient.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "connectionFailed" -> refusing.contains(((Node) arguments[0]).id());
            case "ready" -> !silent.contains(((Node) arguments[0]).id());
            case "hasInFlightRequests" -> false;
            case "authenticationException" -> null;
            case "newClientRequest" ->
                new ClientRequest(
                        (String) arguments[0],
                        (AbstractRequest.Builder<?>) arguments[1],
                        0,
                        "",
                        0,
                        true,
                        0,
                        (RequestCompletionHandler) arguments[5]);
            case "send" -> {
                respond((ClientRequest) arguments[0]);
                yield null;
            }
            case "poll" -> {
                time.sleep(silent.isEmpty() ? 0 : (long) arguments[0]);
                yield List.of();
            }
            case "close" -> closed++;
            default -> throw Fake.unexpected(method.getName());
        });
    }

    private void respond(ClientRequest request) {
        int id = Integer.parseInt(request.destination());
        asked.add(id);
        long bytes = sizes.getOrDefault(id, () -> 0).getAsLong();
        AbstractResponse body =
                request.apiKey() == ApiKeys.LIST_OFFSETS ? endOffset(bytes / 100) : directories(id, bytes);
        new ClientResponse(null, request.callback(), request.destination(), 0, 0, false, null, null, body).onComplete();
    }

    private static AbstractResponse endOffset(long offset) {
        ListOffsetsTopicResponse topic = new ListOffsetsTopicResponse()
                .setName("orders")
                .setPartitions(List.of(new ListOffsetsPartitionResponse().setOffset(offset)));
        return new ListOffsetsResponse(new ListOffsetsResponseData().setTopics(List.of(topic)));
    }

    private AbstractResponse directories(int id, long bytes) {
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        if (denying.contains(id)) {
            return new DescribeLogDirsResponse(response.setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code()));
        }
        DescribeLogDirsResult directory = new DescribeLogDirsResult().setLogDir("/data/" + id);
        if (failedDisks.contains(id)) {
            directory.setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
        } else {
            DescribeLogDirsPartition current = new DescribeLogDirsPartition().setPartitionSize(bytes);
            DescribeLogDirsPartition future = new DescribeLogDirsPartition().setIsFutureKey(true);
            directory
                    .topics()
                    .add(new DescribeLogDirsTopic().setName("orders").setPartitions(List.of(current, future)));
        }
        return new DescribeLogDirsResponse(response.setResults(List.of(directory)));
    }
}
