package io.gregor.replication.internal.status;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/**
 * Asks the unfenced brokers of some partitions for the sizes and end offsets of their logs, all at the same time. Sends
 * DescribeLogDirs and ListOffsets to the inter-broker listener, so Kafka's brokers respond too. The connections last
 * for one call. Shared: any thread.
 */
record LogSurvey(Supplier<KafkaClient> clients, Supplier<String> listener, Time time) {
    private static final long TIMEOUT_MS = 2_000;
    private static final long POLL_MS = 50;

    /** Returns a report for each broker that was asked, by id. */
    Map<Integer, BrokerLogs> ask(List<PartitionMetadata> partitions) {
        Map<Integer, List<TopicPartition>> hosted = new HashMap<>();
        for (PartitionMetadata partition : partitions) {
            for (int id : partition.registration().replicas) {
                if (partition.broker(id).filter(broker -> !broker.fenced()).isPresent()) {
                    hosted.computeIfAbsent(id, first -> new ArrayList<>()).add(partition.name());
                }
            }
        }
        Map<Integer, BrokerLogs> reports = new HashMap<>();
        List<Exchange> exchanges = new ArrayList<>();
        hosted.forEach((id, names) -> {
            BrokerLogs report = new BrokerLogs();
            reports.put(id, report);
            partitions
                    .get(0)
                    .broker(id)
                    .flatMap(broker -> broker.node(listener.get()))
                    .ifPresentOrElse(
                            node -> exchanges.add(new Exchange(
                                    node, new ArrayDeque<>(List.of(sizes(names), endOffsets(names))), report)),
                            () -> report.fail("it has no listener " + listener.get()));
        });
        if (!exchanges.isEmpty()) {
            run(exchanges);
        }
        return reports;
    }

    private void run(List<Exchange> open) {
        KafkaClient client = clients.get();
        try {
            long deadlineMs = time.hiResClockMs() + TIMEOUT_MS;
            while (time.hiResClockMs() < deadlineMs && !Thread.currentThread().isInterrupted()) {
                open.removeIf(exchange -> exchange.advance(client, time.milliseconds()));
                if (open.isEmpty()) {
                    return;
                }
                client.poll(POLL_MS, time.milliseconds());
            }
            open.stream()
                    .filter(late -> !late.requests().isEmpty())
                    .forEach(late -> late.fail("no response within " + TIMEOUT_MS + " ms from"));
        } finally {
            Utils.closeQuietly(client, "client of the log survey");
        }
    }

    private static AbstractRequest.Builder<?> sizes(List<TopicPartition> partitions) {
        DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
        partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic, Collectors.mapping(TopicPartition::partition, Collectors.toList())))
                .forEach((topic, numbers) -> request.topics()
                        .add(new DescribableLogDirTopic().setTopic(topic).setPartitions(numbers)));
        return new DescribeLogDirsRequest.Builder(request);
    }

    /** With the debugging replica id, followers respond too, and the latest offset is the log end offset. */
    private static AbstractRequest.Builder<?> endOffsets(List<TopicPartition> partitions) {
        Map<TopicPartition, ListOffsetsPartition> latest = new HashMap<>();
        partitions.forEach(one -> latest.put(
                one,
                new ListOffsetsPartition()
                        .setPartitionIndex(one.partition())
                        .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP)));
        return ListOffsetsRequest.Builder.forReplica(
                        ApiKeys.LIST_OFFSETS.latestVersion(false), ListOffsetsRequest.DEBUGGING_REPLICA_ID)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(latest));
    }

    /** The requests that one broker has yet to respond to. Owned by the thread that asks. */
    private record Exchange(Node node, Deque<AbstractRequest.Builder<?>> requests, BrokerLogs report) {
        /** Connects, or sends the next request. Returns whether the exchange is over. */
        boolean advance(KafkaClient client, long nowMs) {
            if (requests.isEmpty()) {
                return true;
            }
            if (client.connectionFailed(node)) {
                fail(client.authenticationException(node) == null ? "cannot connect to" : "cannot authenticate to");
                return true;
            }
            if (!client.hasInFlightRequests(node.idString()) && client.ready(node, nowMs)) {
                client.send(
                        client.newClientRequest(
                                node.idString(), requests.element(), nowMs, true, Integer.MAX_VALUE, this::receive),
                        nowMs);
            }
            return false;
        }

        private void receive(ClientResponse response) {
            requests.remove();
            if (response.responseBody() instanceof DescribeLogDirsResponse sizes) {
                report.add(sizes.data());
            } else if (response.responseBody() instanceof ListOffsetsResponse offsets) {
                report.add(offsets.data());
            } else {
                fail(response.wasDisconnected() ? "lost the connection to" : "no common API version with");
            }
        }

        void fail(String what) {
            report.fail(what + " " + Utils.formatAddress(node.host(), node.port()));
        }
    }
}
