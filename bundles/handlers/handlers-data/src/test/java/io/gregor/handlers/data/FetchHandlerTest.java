package io.gregor.handlers.data;

import static io.gregor.handlers.data.DataFixture.TOPIC_ID;
import static io.gregor.handlers.data.DataFixture.records;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.api.Request;
import io.gregor.internal.replication.Replicas;
import io.gregor.internal.replication.Replicas.KnownLeader;
import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.internal.request.Metered;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeClientQuotas;
import io.gregor.testing.FakeNodeConfig;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.FetchManager;
import org.apache.kafka.server.FetchSession.FetchSessionCache;
import org.apache.kafka.server.FetchSessionCacheShard;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FetchHandlerTest {
    private static final int LAST_WITH_NAMES = 12;

    private final DataFixture fixture = new DataFixture();
    private final DataFixture applied = new DataFixture();
    private final BrokerTopicStats stats = new BrokerTopicStats(false);
    private final FetchManager sessions = new FetchManager(
            Time.SYSTEM, new FetchSessionCache(List.of(new FetchSessionCacheShard(10, 1000, Integer.MAX_VALUE, 0))));
    private final List<Integer> withheld = new ArrayList<>();
    private final List<FetchParams> params = new ArrayList<>();
    private @Nullable Runnable forceComplete;
    private boolean wasPlain;
    private Errors outcome = Errors.NONE;
    private Records records = records("a");

    private final Replicas replicas = Fake.of(Replicas.class, (proxy, method, arguments) -> switch (method.getName()) {
        case "fetch" -> fetch((FetchParams) arguments[0], (List<?>) arguments[1], arguments[2]);
        case "fetchInSession" -> fetchInSession((Replicas.SessionFetch) arguments[1]);
        case "responseWithheld" -> withheld.add((Integer) arguments[0]);
        case "fetchSessions" -> sessions;
        case "appliedMetadata" -> applied.metadata().cache();
        case "leader" -> new KnownLeader(7, 3);
        case "topicStats" -> stats;
        default -> throw Fake.unexpected(method.getName());
    });

    @SuppressWarnings("unchecked")
    private @Nullable Object fetch(FetchParams how, List<?> requested, Object done) {
        params.add(how);
        if (forceComplete != null) {
            return forceComplete;
        }
        List<FetchPartitionData> read = new ArrayList<>();
        for (Object one : requested) {
            assertThat(one).isInstanceOf(PartitionFetch.class);
            read.add(new FetchPartitionData(
                    outcome,
                    1,
                    0,
                    records,
                    Optional.empty(),
                    OptionalLong.of(1),
                    Optional.empty(),
                    OptionalInt.empty(),
                    false));
        }
        ((Consumer<List<FetchPartitionData>>) done).accept(read);
        return null;
    }

    private @Nullable Runnable fetchInSession(Replicas.SessionFetch fetch) {
        wasPlain = fetch.arePlain().test(Set.of("t"));
        return fetch.readAll().get();
    }

    @AfterEach
    void close() {
        stats.close();
    }

    private FetchResponseData handle(FetchRequest request) {
        new FetchHandler(replicas, fixture.metadata(), fixture.authorization(), FakeNodeConfig.of())
                .handle(fixture.request(request));
        return fixture.lastRequest().answer(FetchResponse.class).data();
    }

    private static FetchRequest request(int version, FetchMetadata session, TopicPartition... partitions) {
        Map<TopicPartition, FetchRequest.PartitionData> requested = new LinkedHashMap<>();
        for (TopicPartition partition : partitions) {
            Uuid id = partition.topic().equals("t") ? TOPIC_ID : Uuid.randomUuid();
            requested.put(partition, new FetchRequest.PartitionData(id, 0, -1, 1000, Optional.empty()));
        }
        return FetchRequest.Builder.forConsumer((short) version, 500, 1, requested)
                .metadata(session)
                .build((short) version);
    }

    private static TopicPartition partition(String topic) {
        return new TopicPartition(topic, 0);
    }

    private static Errors error(FetchResponseData response, int topic) {
        return Errors.forCode(
                response.responses().get(topic).partitions().get(0).errorCode());
    }

    @Test
    void emptyBatchIsBridgedWithoutAnyFilterForAClientThatWouldSpinOnIt() {
        ByteBuffer stored = ByteBuffer.allocate(1_000);
        DefaultRecordBatch.writeEmptyHeader(
                stored, (byte) 2, -1, (short) -1, -1, 0, 1, 0, TimestampType.CREATE_TIME, 5, false, false);
        stored.put(MemoryRecords.withRecords(2L, Compression.NONE, new SimpleRecord(new byte[1]))
                .buffer());
        records = MemoryRecords.readableRecords(stored.flip());
        assertThat(sent(11)).isSameAs(records);

        records = records.slice(0, records.sizeInBytes() - 1);

        assertThat(sent(11).batches())
                .singleElement()
                .matches(batch -> batch.isControlBatch() && batch.lastOffset() == 1);
        assertThat(sent(4).batches()).extracting(RecordBatch::lastOffset).containsExactly(-1L, 1L);
    }

    private Records sent(int version) {
        FetchResponseData response = handle(request(version, FetchMetadata.LEGACY, partition("t")));
        return FetchResponse.recordsOrFail(
                response.responses().get(0).partitions().get(0));
    }

    @Test
    void readsByNameAndById() {
        for (int version : new int[] {4, LAST_WITH_NAMES, 13, 18}) {
            FetchResponseData response = handle(request(version, FetchMetadata.LEGACY, partition("t")));

            assertThat(error(response, 0)).isEqualTo(Errors.NONE);
            assertThat(response.responses().get(0).partitions().get(0).records().sizeInBytes())
                    .isPositive();
        }
    }

    interface MeteredRequest extends Request, Metered {}

    @Test
    void theSessionLearnsThatAQuotaWithholdsItsResponse() {
        int session = handle(request(12, FetchMetadata.INITIAL, partition("t"))).sessionId();
        var handler = new FetchHandler(replicas, fixture.metadata(), fixture.authorization(), FakeNodeConfig.of());
        handler.quotas = new FakeClientQuotas().demand(ClientQuotaType.FETCH, 100);
        Request plain = fixture.request(request(12, FetchMetadata.newIncremental(session)));

        handler.handle(Fake.of(
                MeteredRequest.class,
                (proxy, method, arguments) -> method.getDeclaringClass() == Metered.class
                        ? Integer.valueOf(0)
                        : method.invoke(plain, arguments)));

        assertThat(withheld).containsExactly(session);
    }

    @Test
    void refusesWhatIsNotThere() {
        assertThat(error(handle(request(12, FetchMetadata.LEGACY, partition("none"))), 0))
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(error(handle(request(13, FetchMetadata.LEGACY, partition("none"))), 0))
                .isEqualTo(Errors.UNKNOWN_TOPIC_ID);
    }

    @Test
    void refusesTopicsThatTheClientMayNotRead() {
        fixture.authorization().deny("t");

        assertThat(error(handle(request(12, FetchMetadata.LEGACY, partition("t"))), 0))
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(params).isEmpty();
    }

    @Test
    void revealsNoTopicsToAnUnauthorizedFollower() {
        fixture.authorization().deny("CLUSTER_ACTION kafka-cluster");
        Map<TopicPartition, FetchRequest.PartitionData> requested = new LinkedHashMap<>();
        requested.put(
                new TopicPartition("t", 0), new FetchRequest.PartitionData(TOPIC_ID, 0, -1, 1000, Optional.empty()));
        requested.put(
                new TopicPartition("gone", 0),
                new FetchRequest.PartitionData(Uuid.randomUuid(), 0, -1, 1000, Optional.empty()));

        FetchResponseData response = handle(FetchRequest.Builder.forReplica((short) 17, 5, -1, 500, 1, requested)
                .build((short) 17));

        assertThat(response.responses())
                .flatExtracting(FetchResponseData.FetchableTopicResponse::partitions)
                .extracting(partition -> Errors.forCode(partition.errorCode()))
                .containsExactly(Errors.TOPIC_AUTHORIZATION_FAILED, Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(params).isEmpty();
    }

    @Test
    void followerFetchesATopicThatClientsDoNotSeeYet() {
        Uuid id = Uuid.randomUuid();
        applied.know("new", id);
        var requested = Map.of(partition("new"), new FetchRequest.PartitionData(id, 0, -1, 1000, Optional.empty()));

        FetchResponseData follower = handle(FetchRequest.Builder.forReplica((short) 17, 5, -1, 500, 1, requested)
                .build());
        FetchResponseData consumer = handle(
                FetchRequest.Builder.forConsumer((short) 17, 500, 1, requested).build());

        assertThat(error(follower, 0)).isEqualTo(Errors.NONE);
        assertThat(error(consumer, 0)).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        assertThat(stats.allTopicsStats()
                        .replicationBytesOutRate()
                        .orElseThrow()
                        .count())
                .isEqualTo(records.sizeInBytes());
        assertThat(stats.allTopicsStats().bytesOutRate().count()).isZero();
    }

    @Test
    void followerIsAuthorizedInEachFetchOfItsSession() {
        var requested = Map.of(partition("t"), new FetchRequest.PartitionData(TOPIC_ID, 0, -1, 1000, Optional.empty()));
        FetchRequest.Builder fetch = FetchRequest.Builder.forReplica((short) 17, 5, -1, 500, 1, requested);
        int session = handle(fetch.metadata(FetchMetadata.INITIAL).build()).sessionId();
        fixture.authorization().deny("CLUSTER_ACTION kafka-cluster");

        FetchResponseData response =
                handle(fetch.metadata(FetchMetadata.newIncremental(session)).build());

        assertThat(error(response, 0)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void sessionSendsOnlyWhatIsNew() {
        FetchResponseData first = handle(request(13, FetchMetadata.INITIAL, partition("t")));
        assertThat(first.sessionId()).isPositive();
        records = MemoryRecords.EMPTY;

        FetchResponseData second = handle(request(13, FetchMetadata.newIncremental(first.sessionId())));
        records = records("b");
        FetchResponseData third = handle(
                request(13, FetchMetadata.newIncremental(first.sessionId()).nextIncremental()));

        assertThat(second.responses()).isEmpty();
        assertThat(third.responses()).hasSize(1);
    }

    @Test
    void consumerIsAuthorizedAtEachFetchOfItsSession() {
        FetchMetadata second = FetchMetadata.newIncremental(
                handle(request(13, FetchMetadata.INITIAL, partition("t"))).sessionId());
        handle(request(13, second));
        assertThat(wasPlain).isTrue();

        fixture.authorization().deny("READ t");

        assertThat(error(handle(request(13, second.nextIncremental())), 0))
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(wasPlain).isFalse();
    }

    @Test
    void reportsThatASessionIsGone() {
        FetchResponseData response = handle(request(13, FetchMetadata.newIncremental(77)));

        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
    }

    @Test
    void reportsTheLeaderFromVersion16On() {
        outcome = Errors.NOT_LEADER_OR_FOLLOWER;
        records = MemoryRecords.EMPTY;

        FetchResponseData response = handle(request(16, FetchMetadata.LEGACY, partition("t")));

        assertThat(response.responses()
                        .get(0)
                        .partitions()
                        .get(0)
                        .currentLeader()
                        .leaderId())
                .isEqualTo(7);
        assertThat(response.nodeEndpoints().find(7).host()).isEqualTo("host");
    }

    @Test
    void followerLearnsTheLeaderWithoutItsEndpoint() {
        outcome = Errors.FENCED_LEADER_EPOCH;
        var requested = Map.of(partition("t"), new FetchRequest.PartitionData(TOPIC_ID, 0, -1, 1000, Optional.empty()));

        FetchResponseData response = handle(FetchRequest.Builder.forReplica((short) 17, 5, -1, 500, 1, requested)
                .build());

        assertThat(response.responses()
                        .get(0)
                        .partitions()
                        .get(0)
                        .currentLeader()
                        .leaderId())
                .isEqualTo(7);
        assertThat(response.nodeEndpoints()).isEmpty();
    }

    @Test
    void olderClientsDoNotLearnOfStorageErrors() {
        outcome = Errors.KAFKA_STORAGE_ERROR;
        records = MemoryRecords.EMPTY;

        assertThat(error(handle(request(5, FetchMetadata.LEGACY, partition("t"))), 0))
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(error(handle(request(6, FetchMetadata.LEGACY, partition("t"))), 0))
                .isEqualTo(Errors.KAFKA_STORAGE_ERROR);
    }

    @Test
    void brokerLimitsTheSizeOfAResponse() {
        handle(request(12, FetchMetadata.LEGACY, partition("t")));

        assertThat(params.get(0).maxBytes).isEqualTo(57_671_680);
        assertThat(params.get(0).fetchOnlyLeader()).isFalse();
    }

    @Test
    void delayedFetchCanBeForcedToComplete() {
        forceComplete = () -> fixture.lastRequest().answers().add("ended");

        new FetchHandler(replicas, fixture.metadata(), fixture.authorization(), FakeNodeConfig.of())
                .handle(fixture.request(request(12, FetchMetadata.LEGACY, partition("t"))));

        fixture.lastRequest().forceComplete();
        assertThat(fixture.lastRequest().answers()).containsExactly("ended");
    }
}
