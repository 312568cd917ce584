package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.broker;
import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.noTopic;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gregor.internal.metadata.BrokerClients;
import io.gregor.replication.internal.fetcher.FetcherId;
import io.gregor.replication.internal.fetcher.LeaderEndPoint;
import io.gregor.replication.internal.fetcher.RemoteLeaderEndPoint;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeNodeConfig;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.PlaintextChannelBuilder;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which thread fetches a partition from where, as the metadata and the settings change. */
class ReplicaFetcherManagerTest extends ReplicaManagerFixture {
    private final Set<IdleLeader> connections = ConcurrentHashMap.newKeySet();

    /** A leader without sessions or records. A test may queue another response. */
    private final class IdleLeader implements LeaderEndPoint {
        private final FetcherId id;
        private final BlockingQueue<FetchResponseData> responses = new LinkedBlockingQueue<>();
        private volatile FetchRequestData request = new FetchRequestData();

        IdleLeader(Node leader, int fetcherId) {
            id = new FetcherId(leader, fetcherId);
            connections.add(this);
        }

        @Override
        public FetchResponseData fetch(FetchRequestData asked) throws IOException {
            request = asked;
            try {
                return Objects.requireNonNullElse(responses.poll(20, TimeUnit.MILLISECONDS), new FetchResponseData());
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        @Override
        public OffsetAndEpoch listOffset(TopicPartition partition, int currentLeaderEpoch, long timestamp) {
            throw new UnsupportedOperationException();
        }

        @Override
        public OffsetAndEpoch endOfEpoch(TopicPartition partition, int currentLeaderEpoch, int epoch) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void initiateClose() {}

        @Override
        public void close() {
            connections.remove(this);
        }

        Stream<String> fetched() {
            return request.topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(one -> "port=" + id.leader().port() + " fetcher=" + id.number() + " partition="
                            + one.partition() + " epoch=" + one.currentLeaderEpoch());
        }
    }

    @BeforeEach
    void connect() {
        broker.leaders = IdleLeader::new;
        register("PLAINTEXT", 1);
        awaitFetched("port=1 fetcher=0 partition=0 epoch=5");
    }

    // KAFKA-7164
    @Test
    void startsAgainInALaterEpochOfTheSameLeader() {
        broker.apply(change(FOLLOWED).setLeader(1), change(FOLLOWED).setLeader(2));

        awaitFetched("port=1 fetcher=0 partition=0 epoch=7");
    }

    @Test
    void aFailedPartitionIsFetchedAgainInTheNextLeaderEpoch() {
        FetchableTopicResponse fenced = new FetchableTopicResponse()
                .setTopicId(FOLLOWED.topicId())
                .setPartitions(List.of(FetchResponse.partitionResponse(0, Errors.FENCED_LEADER_EPOCH)));
        connections.forEach(leader -> leader.responses.add(new FetchResponseData().setResponses(List.of(fenced))));
        await().until(() -> failedPartitions().equals(1));

        broker.apply(change(FOLLOWED).setLeader(2));

        awaitFetched("port=1 fetcher=0 partition=0 epoch=6");
        assertThat(failedPartitions()).isEqualTo(0);
    }

    // KAFKA-13772
    @Test
    void eachPartitionHasOneThreadAfterAResize() {
        broker.apply(
                partition(new TopicIdPartition(FOLLOWED.topicId(), 1, FOLLOWED.topic()), List.of(2, 1), List.of(2)));
        int first = Math.abs(31 * FOLLOWED.topic().hashCode() % 2);

        broker.replicas.reconfigureFetchers(FakeNodeConfig.of(Map.of("num.replica.fetchers", "2")));
        awaitFetched(
                "port=1 fetcher=" + first + " partition=0 epoch=5",
                "port=1 fetcher=" + (1 - first) + " partition=1 epoch=5");

        broker.replicas.reconfigureFetchers(FakeNodeConfig.of());
        awaitFetched("port=1 fetcher=0 partition=0 epoch=5", "port=1 fetcher=0 partition=1 epoch=5");
    }

    @Test
    void followsALeaderToItsNewPortWithinTheEpoch() {
        register("PLAINTEXT", 2);

        awaitFetched("port=2 fetcher=0 partition=0 epoch=5");
    }

    @Test
    void namesTheListenerThatALeaderLacks() {
        register("OTHER", 2);

        awaitFetched();
        assertThat(failedPartitions()).isEqualTo(1);
        assertThat(broker.replicas
                        .fetchers()
                        .status(FOLLOWED.topicPartition())
                        .orElseThrow()
                        .reason())
                .contains("broker 2 does not advertise listener=PLAINTEXT");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void endsAThreadThatHasNoLeaderToFollow(int leader) {
        broker.apply(change(FOLLOWED).setLeader(leader));

        awaitFetched();
    }

    @Test
    void stopsFetchingInAControlledShutdownOnceItHasLeftTheIsr() {
        broker.apply(
                broker(1, 11).setInControlledShutdown(true), change(FOLLOWED).setIsr(List.of(2)));

        awaitFetched();
    }

    // KAFKA-16157
    @Test
    void stopsWithAFailedDirectoryAndFollowsANewTopicOfTheSameName() {
        broker.failDirectory(broker.log(FOLLOWED).parentDir().endsWith("0") ? 0 : 1);
        awaitFetched();

        TopicIdPartition again = new TopicIdPartition(Uuid.randomUuid(), FOLLOWED.topicPartition());
        broker.apply(noTopic(FOLLOWED));
        broker.apply(
                topic(again),
                partition(again, List.of(2, 1), List.of(2))
                        .setDirectories(List.of(DirectoryId.UNASSIGNED, DirectoryId.UNASSIGNED)));

        awaitFetched("port=1 fetcher=0 partition=0 epoch=5");
    }

    // KAFKA-7576, KAFKA-7464
    @Test
    void closesItsSocketWithoutWaitingForTheResponse() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Metrics metrics = new Metrics()) {
            MetadataCache metadata = broker.partition(FOLLOWED).broker().metadata();
            BrokerClients clients = Fake.of(BrokerClients.class, (proxy, method, arguments) -> client(metrics));
            broker.leaders =
                    (leader, id) -> new RemoteLeaderEndPoint(FakeNodeConfig.of(), metadata, clients, leader, id);
            silent.setSoTimeout(30_000);
            register("PLAINTEXT", silent.getLocalPort());
            try (Socket accepted = silent.accept()) {
                accepted.setSoTimeout(10_000);
                DataInputStream requests = new DataInputStream(accepted.getInputStream());
                requests.skipNBytes(requests.readInt());

                broker.replicas.fetchers().close();

                assertThat(requests.read()).isEqualTo(-1);
            }
        }
    }

    /** A client that would wait an hour for a response. */
    private static NetworkClient client(Metrics metrics) {
        int hourMs = 3_600_000;
        PlaintextChannelBuilder channels = new PlaintextChannelBuilder(null);
        channels.configure(Map.of());
        LogContext log = new LogContext();
        return new NetworkClient(
                new Selector(hourMs, metrics, Time.SYSTEM, "test", channels, log),
                new ManualMetadataUpdater(),
                "test",
                1,
                0,
                0,
                -1,
                -1,
                hourMs,
                hourMs,
                hourMs,
                Time.SYSTEM,
                false,
                new ApiVersions(),
                log,
                MetadataRecoveryStrategy.NONE,
                BootstrapConfiguration.DISABLED,
                false);
    }

    private void register(String listener, int port) {
        RegisterBrokerRecord leader = broker(2, 22);
        leader.endPoints()
                .add(new RegisterBrokerRecord.BrokerEndpoint()
                        .setName(listener)
                        .setHost("127.0.0.1")
                        .setPort(port));
        broker.apply(leader);
        broker.replicas.brokersChanged();
    }

    private void awaitFetched(String... expected) {
        await().untilAsserted(() ->
                assertThat(connections.stream().flatMap(IdleLeader::fetched)).containsExactlyInAnyOrder(expected));
    }

    private static Object failedPartitions() {
        return Gauges.value("ReplicaFetcherManager", "FailedPartitionsCount");
    }
}
