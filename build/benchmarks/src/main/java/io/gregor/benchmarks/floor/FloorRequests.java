package io.gregor.benchmarks.floor;

import io.gregor.benchmarks.cluster.Node;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.network.Send;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.SendBuilder;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Gives the least responses with which the loads' clients go on. It trusts every request. Owned by the main thread. */
final class FloorRequests {
    private static final List<Integer> ONLY_NODE = List.of(1);
    private static final List<ApiKeys> SERVED = List.of(
            ApiKeys.API_VERSIONS,
            ApiKeys.METADATA,
            ApiKeys.CREATE_TOPICS,
            ApiKeys.INIT_PRODUCER_ID,
            ApiKeys.PRODUCE,
            ApiKeys.FETCH,
            ApiKeys.LIST_OFFSETS);

    private final Path directory;
    private final Map<String, Uuid> ids = new HashMap<>();
    private final Map<Uuid, List<FloorLog>> logs = new HashMap<>();

    FloorRequests(Path directory) {
        this.directory = directory;
    }

    Send serve(ByteBuffer frame, int port) throws IOException {
        RequestHeader header = RequestHeader.parse(frame);
        ApiMessage request = header.apiKey().messageType.newRequest();
        request.read(new ByteBufferAccessor(frame), header.apiVersion());
        ApiMessage response =
                switch (header.apiKey()) {
                    case PRODUCE -> produce((ProduceRequestData) request);
                    case FETCH -> fetch((FetchRequestData) request);
                    case LIST_OFFSETS -> endOffsets((ListOffsetsRequestData) request);
                    case METADATA -> metadata((MetadataRequestData) request, port);
                    case CREATE_TOPICS -> create((CreateTopicsRequestData) request);
                    case INIT_PRODUCER_ID -> new InitProducerIdResponseData().setProducerId(1);
                    case API_VERSIONS -> versions();
                    default -> throw new IOException("the floor does not serve request=" + header.apiKey());
                };
        return SendBuilder.buildResponseSend(header.toResponseHeader(), response, header.apiVersion());
    }

    private static ApiMessage versions() {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        SERVED.forEach(key -> response.apiKeys().add(ApiVersionsResponse.toApiVersion(key)));
        return response;
    }

    private ApiMessage produce(ProduceRequestData request) throws IOException {
        ProduceResponseData response = new ProduceResponseData();
        for (var topic : request.topicData()) {
            var results = new TopicProduceResponse().setTopicId(topic.topicId());
            for (var partition : topic.partitionData()) {
                long offset =
                        logs.get(topic.topicId()).get(partition.index()).append((MemoryRecords) partition.records());
                results.partitionResponses()
                        .add(new PartitionProduceResponse()
                                .setIndex(partition.index())
                                .setBaseOffset(offset));
            }
            response.responses().add(results);
        }
        return response;
    }

    private ApiMessage fetch(FetchRequestData request) {
        FetchResponseData response = new FetchResponseData();
        for (var topic : request.topics()) {
            var results = new FetchableTopicResponse().setTopicId(topic.topicId());
            for (var partition : topic.partitions()) {
                FloorLog log = logs.get(topic.topicId()).get(partition.partition());
                results.partitions()
                        .add(new FetchResponseData.PartitionData()
                                .setPartitionIndex(partition.partition())
                                .setHighWatermark(log.endOffset())
                                .setRecords(log.read(partition.fetchOffset(), partition.partitionMaxBytes())));
            }
            response.responses().add(results);
        }
        return response;
    }

    private ApiMessage endOffsets(ListOffsetsRequestData request) {
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        for (var topic : request.topics()) {
            var results = new ListOffsetsTopicResponse().setName(topic.name());
            for (var partition : topic.partitions()) {
                int index = partition.partitionIndex();
                results.partitions()
                        .add(new ListOffsetsPartitionResponse()
                                .setPartitionIndex(index)
                                .setOffset(logs.get(ids.get(topic.name()))
                                        .get(index)
                                        .endOffset()));
            }
            response.topics().add(results);
        }
        return response;
    }

    private ApiMessage metadata(MetadataRequestData request, int port) {
        MetadataResponseData response = new MetadataResponseData().setControllerId(1);
        response.brokers()
                .add(new MetadataResponseBroker()
                        .setNodeId(1)
                        .setHost(Node.HOST)
                        .setPort(port));
        ids.forEach((name, id) -> {
            if (request.topics() == null || request.topics().stream().anyMatch(topic -> name.equals(topic.name()))) {
                var partitions = IntStream.range(0, logs.get(id).size())
                        .mapToObj(index -> new MetadataResponsePartition()
                                .setPartitionIndex(index)
                                .setLeaderId(1)
                                .setReplicaNodes(ONLY_NODE)
                                .setIsrNodes(ONLY_NODE));
                response.topics()
                        .add(new MetadataResponseTopic()
                                .setName(name)
                                .setTopicId(id)
                                .setPartitions(partitions.toList()));
            }
        });
        return response;
    }

    private ApiMessage create(CreateTopicsRequestData request) throws IOException {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        for (var topic : request.topics()) {
            List<FloorLog> created = new ArrayList<>();
            while (created.size() < topic.assignments().size()) {
                created.add(new FloorLog(directory.resolve(topic.name() + "-" + created.size())));
            }
            Uuid id = Uuid.randomUuid();
            ids.put(topic.name(), id);
            logs.put(id, created);
            response.topics()
                    .add(new CreatableTopicResult()
                            .setName(topic.name())
                            .setTopicId(id)
                            .setNumPartitions(created.size()));
        }
        return response;
    }
}
