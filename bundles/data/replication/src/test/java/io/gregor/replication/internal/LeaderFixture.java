package io.gregor.replication.internal;

import static io.gregor.replication.internal.MetadataRecords.change;
import static io.gregor.replication.internal.MetadataRecords.partition;
import static io.gregor.replication.internal.MetadataRecords.topic;
import static io.gregor.replication.internal.TestRecords.records;
import static io.gregor.replication.internal.TestRecords.values;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas.PartitionFetch;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.replica.ReplicaState;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 leads two partitions in epoch 5, with brokers 2 and 3 in the ISR. Owned by the test's thread. */
abstract class LeaderFixture {
    static final short ALL = -1;
    static final short ONE = 1;
    static final long BROKER_EPOCH = 11;
    static final int LEADER_EPOCH = 5;
    static final int LONG_WAIT_MS = 600_000;
    static final int MAX_LAG_MS = 3_600_000;
    static final int MAX_BYTES = 1_000_000;
    static final TopicIdPartition FIRST = new TopicIdPartition(Uuid.randomUuid(), 0, "led");
    static final TopicIdPartition SECOND = new TopicIdPartition(FIRST.topicId(), 1, "led");

    TestBroker broker;

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        List<Integer> all = List.of(1, 2, 3);
        broker = new TestBroker(
                home,
                1,
                Map.of("replica.lag.time.max.ms", Integer.toString(MAX_LAG_MS)),
                inRack(1),
                inRack(2),
                inRack(3),
                topic(FIRST),
                partition(FIRST, all, all),
                partition(SECOND, all, all));
        broker.clock.skip(2_000); // past the brief waits that follow an election
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private static RegisterBrokerRecord inRack(int id) {
        RegisterBrokerRecord record = MetadataRecords.broker(id, BROKER_EPOCH).setRack("rack-" + id);
        record.endPoints()
                .add(new RegisterBrokerRecord.BrokerEndpoint()
                        .setName("CLIENT")
                        .setHost("localhost")
                        .setPort(id));
        return record;
    }

    void setIsr(Integer... isr) {
        broker.apply(change(FIRST).setIsr(List.of(isr)));
    }

    void append(String... values) {
        assertThat(broker.produceError(ONE, FIRST, records(values))).isEqualTo(Errors.NONE);
    }

    CompletableFuture<Errors> appendForAll(String value) {
        return broker.produceLater(ALL, LONG_WAIT_MS, FIRST, records(value)).thenApply(all -> all.get(0).error);
    }

    long highWatermark() {
        return broker.log(FIRST).highWatermark();
    }

    ReplicaState known(int follower) {
        return broker.partition(FIRST).replicas().remote(follower).stateSnapshot();
    }

    FetchPartitionData follow(int follower, long offset) {
        return broker.follow(follower, BROKER_EPOCH, FIRST, offset);
    }

    CompletableFuture<FetchPartitionData> fetch(FetchParams params, PartitionFetch requested) {
        CompletableFuture<FetchPartitionData> done = new CompletableFuture<>();
        broker.replicas.fetch(params, List.of(requested), read -> done.complete(read.get(0)));
        return done;
    }

    /** The ISRs in the AlterPartition requests that have no response yet. */
    List<Set<Integer>> proposals() {
        return broker.toController.stream()
                .map(sent -> sent.request().data())
                .filter(AlterPartitionRequestData.class::isInstance)
                .flatMap(data -> ((AlterPartitionRequestData) data).topics().get(0).partitions().stream())
                .map(proposed -> proposed.newIsrWithEpochs().stream()
                        .map(BrokerState::brokerId)
                        .collect(Collectors.toSet()))
                .toList();
    }

    static FetchParams follower(int id, long waitMs) {
        return new FetchParams(id, BROKER_EPOCH, waitMs, 1, MAX_BYTES, FetchIsolation.LOG_END, Optional.empty());
    }

    static <T> T completed(CompletableFuture<T> future) {
        assertThat(future).isCompleted();
        return future.join();
    }
}
