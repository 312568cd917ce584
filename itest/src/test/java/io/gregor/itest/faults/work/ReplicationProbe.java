package io.gregor.itest.faults.work;

import io.gregor.testkit.history.Check;
import io.gregor.testkit.history.Sighting;
import io.gregor.testkit.history.Writer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ProduceResponse;

/**
 * Owned by its own thread. Writes one record with acks=all, and at once asks all followers for their log end offsets.
 * With {@code min.insync.replicas} of 2 or more, one of them must have the record. This finds an early acknowledgment or
 * a high watermark that is too high without waiting for the leader to fail at the right moment.
 */
final class ReplicationProbe extends Probe {
    private Writer writer;

    ReplicationProbe(Work work) {
        super("replication-probe", work);
        writer = work.history().writer(name);
    }

    @Override
    void probe() {
        TopicPartition partition = Topics.PROBE.get(random.nextInt(Topics.PARTITIONS));
        MetadataResponsePartition state = describe(anyWire(), partition.topic(), partition.partition());
        Wire leader = wire(state.leaderId());
        Map<Integer, Wire> followers = state.replicaNodes().stream()
                .filter(id -> id != state.leaderId())
                .collect(Collectors.toMap(id -> id, this::wire));
        // A follower that starts only after the write may have lost the record with its page cache.
        boolean wereRunning =
                !followers.isEmpty() && followers.values().stream().allMatch(Wire::hasResponded);
        Sighting written = write(leader, partition);
        Map<Integer, Long> ends = logEndOffsets(followers, partition);
        if (wereRunning && Collections.max(ends.values()) <= written.offset()) {
            MetadataResponsePartition after = describe(leader, partition.topic(), partition.partition());
            if (after.leaderEpoch() == state.leaderEpoch()
                    && after.replicaNodes().equals(state.replicaNodes())) {
                work.findings()
                        .add(
                                Check.NOT_REPLICATED,
                                "broker=%d leaderEpoch=%d acknowledged %s with acks=all, and then its followers had logEndOffsets=%s",
                                state.leaderId(),
                                state.leaderEpoch(),
                                written,
                                ends);
            }
        }
    }

    private Sighting write(Wire leader, TopicPartition partition) {
        int record = writer.send(partition, 0);
        try {
            var response = (ProduceResponse) Requests.succeeded(leader.call(Requests.produce(partition, record)));
            long offset = response.data()
                    .responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .get(0)
                    .baseOffset();
            Sighting written = new Sighting(partition, offset, record);
            writer.acknowledged(written);
            return written;
        } catch (KafkaException unknown) {
            // The record may arrive after the next ones, so those have another writer.
            writer = work.history().writer(name);
            throw unknown;
        }
    }

    private static Map<Integer, Long> logEndOffsets(Map<Integer, Wire> followers, TopicPartition partition) {
        var request = Requests.latestOffsets(ListOffsetsRequest.DEBUGGING_REPLICA_ID, List.of(partition));
        Map<Integer, Future<AbstractResponse>> responses = new HashMap<>();
        followers.forEach((id, wire) -> responses.put(id, wire.send(request)));
        Map<Integer, Long> ends = new TreeMap<>();
        followers.forEach((id, wire) -> {
            AbstractResponse response = Requests.succeeded(wire.await(responses.get(id)));
            ends.put(id, Requests.offsets(response).get(partition).offset());
        });
        return ends;
    }
}
