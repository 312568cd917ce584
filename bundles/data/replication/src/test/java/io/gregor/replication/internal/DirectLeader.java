package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.broker;
import static io.gregor.replication.internal.MetadataRecords.partition;

import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.replication.internal.fetcher.LeaderEndPoint;
import io.gregor.replication.internal.partition.PartitionReads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.FileRecords.TimestampAndOffset;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.FetchContext;
import org.apache.kafka.server.FetchManager;
import org.apache.kafka.server.FetchSession.FetchSessionCache;
import org.apache.kafka.server.FetchSessionCacheShard;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;

/**
 * Serves a follower from another test broker's logs through Kafka's fetch sessions, without a network. That broker
 * knows the follower as broker 2. Owned by the test's thread.
 */
final class DirectLeader implements LeaderEndPoint {
    final List<FetchRequestData> requests = new ArrayList<>();
    boolean isDown;

    private final TestBroker broker;
    private FetchManager sessions;
    private Consumer<FetchResponseData> inFlight = response -> {};

    DirectLeader(TestBroker broker) {
        this.broker = broker;
        forgetSessions(10);
    }

    void forgetSessions(int slots) {
        sessions = new FetchManager(
                Time.SYSTEM, new FetchSessionCache(List.of(new FetchSessionCacheShard(slots, 0, 1000, 0))));
    }

    /** Runs once, after the leader has built its next response and before the follower gets it. */
    void whileInFlight(Consumer<FetchResponseData> action) {
        inFlight = action;
    }

    FetchRequestData lastRequest() {
        return requests.get(requests.size() - 1);
    }

    @Override
    public FetchResponseData fetch(FetchRequestData data) throws IOException {
        requests.add(data);
        if (isDown) {
            throw new IOException("connection refused");
        }
        FetchRequest request = new FetchRequest(data, ApiKeys.FETCH.latestVersion());
        Map<Uuid, String> names = new HashMap<>();
        broker.replicas
                .partitions()
                .all()
                .forEach(one -> names.put(one.topicId(), one.topicPartition().topic()));
        FetchContext session = sessions.newContext(
                request.version(),
                request.metadata(),
                true,
                request.fetchData(names),
                request.forgottenTopics(names),
                names);
        LinkedHashMap<TopicIdPartition, PartitionData> read = new LinkedHashMap<>();
        session.foreachPartition((partition, asked) -> {
            int leftBytes = data.maxBytes()
                    - read.values().stream()
                            .mapToInt(FetchResponse::recordsSize)
                            .sum();
            PartitionData found = read(partition, asked, Math.max(1, leftBytes));
            read.put(partition, leftBytes > 0 ? found : found.setRecords(MemoryRecords.EMPTY));
        });
        FetchResponseData response =
                session.updateAndGenerateResponseData(read, List.of()).data();
        Consumer<FetchResponseData> action = inFlight;
        inFlight = next -> {};
        action.accept(response);
        return response;
    }

    private PartitionData read(TopicIdPartition partition, FetchRequest.PartitionData asked, int maxBytes) {
        CompletableFuture<List<FetchPartitionData>> done = new CompletableFuture<>();
        broker.replicas.fetch(
                new FetchParams(2, -1, 0, 1, maxBytes, FetchIsolation.LOG_END, Optional.empty()),
                List.of(new PartitionFetch(partition, asked)),
                done::complete);
        FetchPartitionData found = done.join().get(0);
        ByteBuffer bytes = ByteBuffer.allocate(found.records.sizeInBytes());
        found.records.batches().forEach(batch -> batch.writeTo(bytes));
        PartitionData data = new PartitionData()
                .setPartitionIndex(partition.partition())
                .setErrorCode(found.error.code())
                .setHighWatermark(found.highWatermark)
                .setLogStartOffset(found.logStartOffset)
                .setRecords(MemoryRecords.readableRecords(bytes.flip()));
        found.divergingEpoch.ifPresent(data::setDivergingEpoch);
        return data;
    }

    @Override
    public OffsetAndEpoch listOffset(TopicPartition partition, int currentLeaderEpoch, long timestamp)
            throws IOException {
        if (isDown) {
            throw new IOException("connection reset");
        }
        TimestampAndOffset found = PartitionReads.offsetForTimestamp(
                        broker.replicas.partitions().require(partition),
                        timestamp,
                        FetchIsolation.LOG_END,
                        currentLeaderEpoch,
                        true,
                        Optional.empty())
                .timestampAndOffsetOpt()
                .orElseThrow();
        return new OffsetAndEpoch(found.offset, found.leaderEpoch.orElse(-1));
    }

    @Override
    public OffsetAndEpoch endOfEpoch(TopicPartition partition, int currentLeaderEpoch, int epoch) {
        EpochEndOffset end = broker.replicas.endOfEpoch(partition, currentLeaderEpoch, epoch);
        return new OffsetAndEpoch(end.endOffset(), end.leaderEpoch());
    }

    @Override
    public void initiateClose() {}

    @Override
    public void close() {}
}
