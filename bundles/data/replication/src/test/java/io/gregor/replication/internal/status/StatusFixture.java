package io.gregor.replication.internal.status;

import io.gregor.internal.cluster.Peers;
import io.gregor.internal.replication.PartitionStatus;
import io.gregor.internal.replication.ReplicaStatus;
import io.gregor.replication.internal.fetcher.FetchStatus;
import io.gregor.testing.Fake;
import io.gregor.testing.ManualTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;

/** Three brokers and the partition orders-0, with the view of each broker. Owned by the test thread. */
abstract class StatusFixture {
    static final int LEADER = 1;
    static final int FOLLOWER = 2;
    static final int OTHER = 3;
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    final Uuid topicId = Uuid.randomUuid();
    final ManualTime time = new ManualTime();
    final FakeBrokers brokers = new FakeBrokers(time);
    LocalReplicas.Follower seenByLeader = new LocalReplicas.Follower(-1, 0, 0);
    Optional<FetchStatus> seenByFollower = Optional.empty();

    final Map<Integer, ReplicaProblems> problems = new HashMap<>();

    /** What a broker responds in place of its problems. */
    final Map<Integer, CompletableFuture<byte[]>> responses = new HashMap<>();

    private final List<ClusterReplicas> views = List.of(view(LEADER), view(FOLLOWER), view(OTHER));
    private MetadataImage image = MetadataImage.EMPTY;

    private ClusterReplicas view(int id) {
        LocalReplicas local = new LocalReplicas() {
            @Override
            public Optional<LocalReplicas.Follower> follower(TopicPartition partition, int brokerId) {
                return id == LEADER && brokerId == FOLLOWER ? Optional.of(seenByLeader) : Optional.empty();
            }

            @Override
            public Optional<FetchStatus> fetcher(TopicPartition partition) {
                return id == FOLLOWER ? seenByFollower : Optional.empty();
            }
        };
        ReplicaProblems own =
                new ReplicaProblems(id, () -> Fake.of(Peers.class, (proxy, method, call) -> call((int) call[0])));
        problems.put(id, own);
        return new ClusterReplicas(id, 1, local, new LogSurvey(brokers::open, () -> "INTERNAL", time), own);
    }

    private CompletableFuture<byte[]> call(int id) {
        return responses.getOrDefault(id, problems.get(id).run(ReplicaProblems.OPERATION, 0, new byte[0]));
    }

    ClusterReplicas on(int id) {
        return views.get(id - 1);
    }

    /** Applies the first image. */
    void begin(List<Integer> replicas, List<Integer> isr) {
        apply(
                broker(LEADER),
                broker(FOLLOWER),
                broker(OTHER),
                new TopicRecord().setName("orders").setTopicId(topicId),
                new PartitionRecord()
                        .setTopicId(topicId)
                        .setPartitionId(0)
                        .setReplicas(replicas)
                        .setDirectories(directories(replicas))
                        .setIsr(isr)
                        .setLeader(LEADER));
    }

    void apply(ApiMessage... records) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        Arrays.stream(records).forEach(delta::replay);
        image = delta.apply(MetadataProvenance.EMPTY);
        views.forEach(view -> view.apply(delta, image));
    }

    PartitionChangeRecord change() {
        return new PartitionChangeRecord().setTopicId(topicId).setPartitionId(0);
    }

    PartitionChangeRecord assign(Integer... replicas) {
        return change().setReplicas(List.of(replicas)).setDirectories(directories(List.of(replicas)));
    }

    /** Sets a throttle; the side is {@code leader} or {@code follower}. */
    void throttle(String side, int id, String replicas, long rate) {
        apply(
                setting(ConfigResource.Type.TOPIC, "orders", side + ".replication.throttled.replicas", replicas),
                setting(ConfigResource.Type.BROKER, "" + id, side + ".replication.throttled.rate", "" + rate));
    }

    PartitionStatus partitionOn(int id) {
        return on(id).partitions().rows().get(0);
    }

    ReplicaStatus followerOn(int id) {
        return partitionOn(id).replicas().stream()
                .filter(one -> one.brokerId() == FOLLOWER)
                .findFirst()
                .orElseThrow();
    }

    static ConfigRecord setting(ConfigResource.Type type, String resource, String key, String value) {
        return new ConfigRecord()
                .setResourceType(type.id())
                .setResourceName(resource)
                .setName(key)
                .setValue(value);
    }

    static RegisterBrokerRecord broker(int id) {
        RegisterBrokerRecord broker =
                new RegisterBrokerRecord().setBrokerId(id).setFenced(false).setLogDirs(directories(List.of(id)));
        broker.endPoints()
                .add(new RegisterBrokerRecord.BrokerEndpoint()
                        .setName("INTERNAL")
                        .setHost("broker" + id)
                        .setPort(9092));
        return broker;
    }

    private static List<Uuid> directories(List<Integer> brokerIds) {
        return brokerIds.stream().map(id -> new Uuid(1, id)).toList();
    }
}
