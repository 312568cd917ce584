package io.gregor.itest.replication;

import static io.gregor.itest.cluster.Waits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.NodeJmx;
import io.gregor.itest.SharedCluster;
import io.gregor.itest.cluster.Cluster;
import io.gregor.testkit.RawClient;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.ProduceRequest;
import org.junit.jupiter.api.Test;

/** Requests that wait for a stalled follower keep no records on the leader's heap. */
public class WaitingProduceCases {
    private static final short VERSION = 11;
    private static final int REQUESTS = 40;
    private static final int BYTES = 900_000;
    private static final String PRODUCED =
            "kafka.server:type=BrokerTopicMetrics,name=TotalProduceRequestsPerSec,topic=stalled";

    private final Cluster cluster = SharedCluster.borrow();

    /** With min ISR 2 they also wait when the follower is fenced. On a slow machine, the last ones are refused then. */
    @Test
    void theLeadersHeapDoesNotGrowByTheirRecords() throws Exception {
        TopicPartition partition = cluster.topics().create("stalled", List.of(1, 2), "min.insync.replicas=2");
        cluster.clients().write(partition, List.of("first"));
        byte[] request = RawClient.bytes(produce(partition), 0);
        List<RawClient> producers = new ArrayList<>();
        try (NodeJmx leader = cluster.jmx(1)) {
            double produced = leader.number(PRODUCED, "Count");
            long before = leader.heapAfterCollection();

            cluster.pause(2);
            for (int i = 0; i < REQUESTS; i++) {
                producers.add(RawClient.connect(cluster.spec(1).port()));
                producers.get(i).sendFrame(request);
            }
            soon().until(() -> leader.number(PRODUCED, "Count") >= produced + REQUESTS);

            assertThat(leader.heapAfterCollection() - before).isLessThan(REQUESTS * BYTES / 2);
            cluster.resume(2);
            cluster.topics().awaitFullIsr(partition);
            // The follower may never have left the ISR, and the first producer's batch may be the last that it copies.
            cluster.clients().write(partition, List.of("last"));
            for (RawClient producer : producers) {
                assertThat(producer.receive(ApiKeys.PRODUCE, VERSION, 0)
                                .errorCounts()
                                .keySet())
                        .isSubsetOf(Errors.NONE, Errors.NOT_ENOUGH_REPLICAS);
            }
        } finally {
            for (RawClient producer : producers) {
                producer.close();
            }
        }
    }

    private static ProduceRequest produce(TopicPartition partition) {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[BYTES]));
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(300_000);
        data.topicData()
                .add(new TopicProduceData()
                        .setName(partition.topic())
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        return new ProduceRequest(data, VERSION);
    }
}
