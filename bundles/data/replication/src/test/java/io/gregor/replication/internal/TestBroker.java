package io.gregor.replication.internal;

import static org.awaitility.Awaitility.await;

import io.gregor.internal.metadata.BrokerClients;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.quota.ReplicationQuotas;
import io.gregor.internal.replication.Replicas.PartitionFetch;
import io.gregor.internal.replication.Replicas.PartitionRecords;
import io.gregor.internal.storage.IncompleteReplicas;
import io.gregor.replication.internal.fetcher.LeaderEndPoint;
import io.gregor.replication.internal.partition.Partition;
import io.gregor.replication.internal.request.FetchSessions;
import io.gregor.replication.internal.status.ClusterReplicas;
import io.gregor.shared.recovery.IncompleteReplicasFile;
import io.gregor.testing.Fake;
import io.gregor.testing.FakeNodeConfig;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.replica.ReplicaSelector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.ProduceResponse.PartitionResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.MetadataVersion;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.apache.kafka.server.common.RequestLocal;
import org.apache.kafka.server.log.remote.storage.RemoteLogManagerConfig;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.storage.internals.log.AppendOrigin;
import org.apache.kafka.storage.internals.log.LogDirFailureChannel;
import org.apache.kafka.storage.internals.log.LogManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.log.metrics.BrokerTopicStats;
import org.jspecify.annotations.Nullable;

/** Broker 1 with real logs in a directory, and metadata that the test supplies. Owned by the test's thread. */
final class TestBroker implements AutoCloseable {
    static final int ID = 1;

    static final RequestLocal LOCAL = RequestLocal.noCaching();

    private final List<File> directories = new ArrayList<>();
    private final List<Consumer<String>> takeOffline = new ArrayList<>();
    private final KRaftMetadataCache metadata = new KRaftMetadataCache(ID, () -> KRaftVersion.KRAFT_VERSION_1);
    private final BrokerTopicStats stats;
    private final LogDirFailureChannel failures = new LogDirFailureChannel(2);
    private final LogManager manager;
    private final IncompleteReplicas incomplete;
    final Queue<ControllerRequest> toController = new ConcurrentLinkedQueue<>();
    final KafkaScheduler scheduler = new KafkaScheduler(1);
    final ReplicaManager replicas;
    final SkippingClock clock = new SkippingClock();
    volatile @Nullable ReplicationQuotas quotas;
    volatile @Nullable ReplicaSelector selector;
    volatile LeaderEndPoint.@Nullable Factory leaders;
    private final @Nullable RemoteTier remote;
    private MetadataImage image = MetadataImage.EMPTY;

    /** Loads the logs in the directories and applies these metadata records. */
    TestBroker(Path home, int directoryCount, ApiMessage... records) throws Exception {
        this(home, directoryCount, Map.of(), records);
    }

    /** Starts with these broker settings, which may enable remote storage. */
    TestBroker(Path home, int directoryCount, Map<String, String> settings, ApiMessage... records) throws Exception {
        for (int i = 0; i < directoryCount; i++) {
            directories.add(TestLogs.directory(home.resolve("logs" + i)));
        }
        Map<String, String> lines = new HashMap<>(settings);
        lines.put("log.dirs", directories.stream().map(File::getPath).collect(Collectors.joining(",")));
        NodeConfig config = FakeNodeConfig.of(lines);
        boolean isTiered = new RemoteLogManagerConfig(config.values()).isRemoteStorageSystemEnabled();
        incomplete = IncompleteReplicasFile.read(config.metadataLogDir());
        stats = new BrokerTopicStats(isTiered);
        manager = TestLogs.manager(directories, metadata, scheduler, stats, failures, isTiered);
        MetadataDelta delta = delta(records);
        image = delta.apply(MetadataProvenance.EMPTY);
        metadata.setImage(image);
        scheduler.startup();
        manager.startup(image.topics().topicsByName().keySet());
        remote = isTiered ? new RemoteTier(config, manager, stats) : null;
        replicas = new ReplicaManager(
                config,
                new TestLogs(manager, incomplete, stats, failures, scheduler, takeOffline),
                remote,
                () -> 11,
                metadata,
                (role, name, timeoutMs) -> channel(),
                (leader, fetcherId) -> Objects.requireNonNull(leaders).open(leader, fetcherId),
                () -> quotas,
                () -> selector,
                FetchSessions.create(config.values(), clock),
                clock);
        if (delta.topicsDelta() != null) {
            replicas.apply(delta.topicsDelta());
        }
        replicas.start();
    }

    RemoteTier remote() {
        return Objects.requireNonNull(remote, "remote.log.storage.system.enable");
    }

    /** Appends each value to a segment of its own, and waits until they are in remote storage only. */
    void tier(TopicIdPartition partition, String... values) {
        for (String value : values) {
            fillSegment(partition, value);
        }
        long end = log(partition).logEndOffset();
        await().atMost(Duration.ofSeconds(2)).until(() -> {
            log(partition).deleteOldSegments();
            return log(partition).localLogStartOffset() == end;
        });
    }

    /** Appends one record and rolls the segment. */
    void fillSegment(TopicIdPartition partition, String value) {
        produce((short) 1, partition, TestRecords.records(value));
        try {
            log(partition).roll();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Partition partition(TopicIdPartition partition) {
        return replicas.partitions().require(partition);
    }

    UnifiedLog log(TopicIdPartition partition) {
        return replicas.log(partition.topicPartition()).orElseThrow();
    }

    /** Changes a topic's settings in the order of the metadata subscribers: logs first, then replicas. */
    void configure(TopicIdPartition partition, Map<String, String> settings) {
        configure(partition, settings, List.of());
    }

    /** The same, in one delta with other changes. */
    void configure(TopicIdPartition partition, Map<String, String> settings, List<ApiMessage> others) {
        Properties changed = new Properties();
        changed.putAll(settings);
        manager.updateTopicConfig(
                partition.topic(), changed, true, log(partition).remoteLogEnabled());
        List<ApiMessage> records = new ArrayList<>(others);
        settings.forEach((key, value) -> records.add(MetadataRecords.setting(partition, key, value)));
        MetadataDelta delta = delta(records.toArray(ApiMessage[]::new));
        image = delta.apply(MetadataProvenance.EMPTY);
        metadata.setImage(image);
        BrokerClients none = Fake.of(BrokerClients.class, (proxy, method, arguments) -> null);
        var view = new ClusterReplicas(
                FakeNodeConfig.of(Map.of()), none, replicas.partitions(), replicas.fetchers(), null);
        new ReplicasSubscriber(replicas, view).follow(delta, image);
    }

    private NodeToControllerChannelManager channel() {
        return Fake.of(NodeToControllerChannelManager.class, (proxy, method, arguments) -> {
            if (method.getName().equals("sendRequest")) {
                toController.add(new ControllerRequest(
                        ((AbstractRequest.Builder<?>) arguments[0]).build(),
                        (ControllerRequestCompletionHandler) arguments[1]));
            }
            return null;
        });
    }

    /** A request to the controller and the handler for its response. */
    record ControllerRequest(AbstractRequest request, ControllerRequestCompletionHandler handler) {
        void respond(AbstractResponse response) {
            handler.onComplete(new ClientResponse(
                    new RequestHeader(request.apiKey(), request.version(), "c", 1),
                    null,
                    "1",
                    0,
                    0,
                    false,
                    null,
                    null,
                    response));
        }
    }

    /** Waits for the first request of this type to the controller. */
    ControllerRequest sent(Class<? extends AbstractRequest> kind) {
        return await().until(
                        () -> toController.stream()
                                .filter(one -> kind.isInstance(one.request()))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Applies changes of the metadata as the loader would. */
    void apply(ApiMessage... records) {
        apply(delta(records));
    }

    /** Replaces the metadata as the loader does for a snapshot. */
    void loadSnapshot(ApiMessage... records) {
        MetadataDelta delta = delta(records);
        delta.replay(metadataVersion());
        delta.finishSnapshot();
        apply(delta);
    }

    private void apply(MetadataDelta delta) {
        image = delta.apply(MetadataProvenance.EMPTY);
        metadata.setImage(image);
        if (delta.topicsDelta() != null) {
            replicas.apply(delta.topicsDelta());
        }
    }

    private MetadataDelta delta(ApiMessage... records) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        if (image.isEmpty()) {
            delta.replay(metadataVersion());
        }
        for (ApiMessage record : records) {
            delta.replay(record);
        }
        return delta;
    }

    private static FeatureLevelRecord metadataVersion() {
        return new FeatureLevelRecord()
                .setName(MetadataVersion.FEATURE_NAME)
                .setFeatureLevel(MetadataVersion.latestTesting().featureLevel());
    }

    /** Takes a directory offline as storage does: the partitions first. */
    void failDirectory(int index) {
        String path = directories.get(index).getAbsolutePath();
        List.copyOf(takeOffline).forEach(action -> action.accept(path));
        manager.handleLogDirFailure(path);
    }

    Uuid directoryId(String directory) {
        return manager.directoryId(directory).orElseThrow();
    }

    /** Whether the directory was reported as failed. */
    boolean hasFailed(Path directory) {
        return failures.hasOfflineLogDir(directory.toString());
    }

    List<PartitionResponse> produce(short acks, TopicIdPartition partition, MemoryRecords records) {
        CompletableFuture<List<PartitionResponse>> done = produceLater(acks, 100, partition, records);
        return done.join();
    }

    CompletableFuture<List<PartitionResponse>> produceLater(
            short acks, long timeoutMs, TopicIdPartition partition, MemoryRecords records) {
        return produceLater(acks, timeoutMs, List.of(new PartitionRecords(partition, records)));
    }

    CompletableFuture<List<PartitionResponse>> produceLater(short acks, long timeoutMs, List<PartitionRecords> all) {
        CompletableFuture<List<PartitionResponse>> done = new CompletableFuture<>();
        replicas.append(acks, timeoutMs, false, AppendOrigin.CLIENT, all, LOCAL, done::complete);
        return done;
    }

    Errors produceError(short acks, TopicIdPartition partition, MemoryRecords records) {
        return produce(acks, partition, records).get(0).error;
    }

    CompletableFuture<List<FetchPartitionData>> fetchLater(long waitMs, int minBytes, PartitionFetch... asked) {
        CompletableFuture<List<FetchPartitionData>> done = new CompletableFuture<>();
        fetchLater(waitMs, minBytes, done, asked);
        return done;
    }

    /** Starts a fetch. Returns the action that completes it early, or null. */
    @Nullable
    Runnable fetchLater(
            long waitMs, int minBytes, CompletableFuture<List<FetchPartitionData>> done, PartitionFetch... asked) {
        FetchParams params =
                new FetchParams(-1, -1, waitMs, minBytes, 1_000_000, FetchIsolation.HIGH_WATERMARK, Optional.empty());
        return replicas.fetch(params, List.of(asked), done::complete);
    }

    /** Fetches as a follower that has all records before the offset. */
    FetchPartitionData follow(int replicaId, long replicaEpoch, TopicIdPartition partition, long offset) {
        CompletableFuture<List<FetchPartitionData>> done = new CompletableFuture<>();
        FetchParams params =
                new FetchParams(replicaId, replicaEpoch, 0, 1, 1_000_000, FetchIsolation.LOG_END, Optional.empty());
        replicas.fetch(
                params,
                List.of(new PartitionFetch(
                        partition,
                        new FetchRequest.PartitionData(
                                partition.topicId(), offset, 0, 1_000_000, Optional.of(5), Optional.empty()))),
                done::complete);
        return done.join().get(0);
    }

    FetchPartitionData fetch(PartitionFetch asked) {
        return fetchLater(0, 1, asked).join().get(0);
    }

    static PartitionFetch from(TopicIdPartition partition, long offset) {
        return from(partition, offset, Optional.empty());
    }

    static PartitionFetch from(TopicIdPartition partition, long offset, Optional<Integer> leaderEpoch) {
        return new PartitionFetch(
                partition, new FetchRequest.PartitionData(partition.topicId(), offset, -1, 1_000_000, leaderEpoch));
    }

    /** Stops as the node does: partitions, then logs, marked as cleanly closed. */
    @Override
    public void close() {
        replicas.close();
        if (remote != null) {
            remote.close();
        }
        try {
            scheduler.shutdown();
            manager.shutdown(3);
        } catch (ClosedChannelException e) {
            // the lock file of an offline directory is already closed
        } catch (InterruptedException | IOException e) {
            throw new IllegalStateException(e);
        }
        stats.close();
    }
}
