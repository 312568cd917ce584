package io.gregor.shell.workbench.topic;

import io.gregor.shell.internal.brokers.BrokerCalls;
import io.gregor.shell.internal.output.StatusException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.ProduceResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.image.TopicImage;
import org.jspecify.annotations.Nullable;

/** Writes one record with {@code acks=all}. Owned by the thread that runs the command. */
public record RecordWriter(BrokerCalls calls) {
    private static final int TIMEOUT_MS = 20_000;
    private static final short ALL_ACKS = -1;
    private static final Set<Errors> AFTER_APPEND =
            Set.of(Errors.REQUEST_TIMED_OUT, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);

    /** A record in UTF-8. Immutable. */
    public record Content(Optional<String> key, String value, Map<String, String> headers) {}

    /** Without a partition, a key picks the one that Java's producer would. */
    public WrittenRecord write(String name, OptionalInt chosen, Content content) {
        TopicImage topic = Topics.find(calls.image(), name, chosen);
        int partition = chosen.orElseGet(() -> partition(topic, content.key()));
        long timestamp = calls.time().milliseconds();
        ProduceRequestData request = new ProduceRequestData().setAcks(ALL_ACKS).setTimeoutMs(TIMEOUT_MS);
        request.topicData()
                .add(new TopicProduceData()
                        .setName(name)
                        .setTopicId(topic.id())
                        .setPartitionData(List.of(new PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(records(content, timestamp)))));
        PartitionProduceResponse result = send(Topics.leader(topic, partition), request);
        if (AFTER_APPEND.contains(Errors.forCode(result.errorCode()))) {
            throw unknown(Errors.forCode(result.errorCode()).message());
        }
        BrokerCalls.require(
                result.errorCode(),
                result.errorMessage(),
                "partition=" + name + "-" + partition + " has not acknowledged the record");
        return new WrittenRecord(topic, partition, result.baseOffset(), timestamp, null);
    }

    private PartitionProduceResponse send(int leader, ProduceRequestData request) {
        try {
            return calls.call(
                            leader,
                            ProduceRequest.builder(request),
                            ProduceResponse.class,
                            TIMEOUT_MS + BrokerCalls.READ_TIMEOUT_MS)
                    .data()
                    .responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .get(0);
        } catch (IllegalArgumentException unanswered) {
            throw unknown(unanswered.getMessage());
        }
    }

    private static StatusException unknown(@Nullable String reason) {
        return new StatusException(
                StatusException.Kind.UNKNOWN_OUTCOME,
                "not known whether the record is stored, so read the topic before you write again: " + reason);
    }

    /** Writes for a user of the cluster, whom the topic's filters then see instead of the broker. */
    public static WrittenRecord writeAs(
            RequestContext user,
            io.gregor.api.cluster.Topics topics,
            TopicImage topic,
            OptionalInt chosen,
            Content content) {
        int partition = chosen.orElseGet(() -> partition(topic, content.key()));
        long timestamp = System.currentTimeMillis();
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(
                topic.name(),
                partition,
                timestamp,
                content.key().map(Utils::utf8).orElse(null),
                Utils.utf8(content.value()));
        content.headers().forEach((key, value) -> record.headers().add(key, Utils.utf8(value)));
        try {
            return new WrittenRecord(
                    topic,
                    partition,
                    topics.append(user, record).toCompletableFuture().join().offset(),
                    timestamp,
                    user);
        } catch (CompletionException failed) {
            if (AFTER_APPEND.contains(Errors.forException(failed))) {
                throw unknown(failed.getMessage());
            }
            throw new IllegalArgumentException(
                    "partition=" + topic.name() + "-" + partition + " has not acknowledged the record: "
                            + Objects.requireNonNullElse(failed.getCause(), failed)
                                    .getMessage(),
                    failed);
        }
    }

    private static int partition(TopicImage topic, Optional<String> key) {
        if (key.isPresent()) {
            return BuiltInPartitioner.partitionForKey(
                    Utils.utf8(key.get()), topic.partitions().size());
        }
        List<Integer> online = topic.partitions().entrySet().stream()
                .filter(partition -> partition.getValue().hasLeader())
                .map(Map.Entry::getKey)
                .toList();
        return online.isEmpty() ? 0 : online.get(ThreadLocalRandom.current().nextInt(online.size()));
    }

    private static MemoryRecords records(Content content, long timestamp) {
        Header[] headers = content.headers().entrySet().stream()
                .map(header -> new RecordHeader(header.getKey(), Utils.utf8(header.getValue())))
                .toArray(Header[]::new);
        byte[] key = content.key().map(Utils::utf8).orElse(null);
        return MemoryRecords.withRecords(
                Compression.NONE, new SimpleRecord(timestamp, key, Utils.utf8(content.value()), headers));
    }
}
