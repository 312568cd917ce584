package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.itest.RawClient;
import io.gregor.itest.longrun.ReplicaComparison.Batch;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Immutable. Reads one broker's replicas as a consumer does (KIP-392). A follower serves only what is below its own high
 * watermark, so a difference is final and never a tail that it is about to truncate.
 */
record FetchedReplica(int broker, int port) implements ReplicaComparison.Replica {
    /** The last version with topic names. */
    private static final short VERSION = 12;

    @Override
    public List<Batch> read(TopicPartition partition, long offset) {
        FetchResponseData.PartitionData response = Patience.until(
                        "broker=%d serves partition=%s offset=%d".formatted(broker, partition, offset))
                .ignoreException(SocketTimeoutException.class)
                .until(() -> fetch(partition, offset), fetched -> FetchResponse.recordsSize(fetched) > 0);
        List<Batch> batches = new ArrayList<>();
        for (RecordBatch batch : FetchResponse.recordsOrFail(response).batches()) {
            batch.ensureValid();
            batches.add(
                    new Batch(batch.baseOffset(), batch.nextOffset(), batch.partitionLeaderEpoch(), batch.checksum()));
        }
        assertThat(batches).as("whole batches in %s", response).isNotEmpty();
        return batches;
    }

    private FetchResponseData.PartitionData fetch(TopicPartition partition, long offset) throws IOException {
        var wanted = new FetchRequestData.FetchPartition()
                .setPartition(partition.partition())
                .setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
        var topic =
                new FetchRequestData.FetchTopic().setTopic(partition.topic()).setPartitions(List.of(wanted));
        try (RawClient client = RawClient.connect(port)) {
            var response = (FetchResponse)
                    client.call(new FetchRequest(new FetchRequestData().setTopics(List.of(topic)), VERSION), 0);
            return response.data().responses().get(0).partitions().get(0);
        }
    }
}
