package io.gregor.itest.longrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.testkit.RawClient;
import io.gregor.testkit.replica.Batch;
import io.gregor.testkit.replica.Replica;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;

/**
 * Immutable. Reads one broker's replicas as a consumer does (KIP-392). A follower serves only what is below its own high
 * watermark, so a difference is final and never a tail that it is about to truncate.
 */
record FetchedReplica(int broker, int port) implements Replica {
    /** The last version with topic names. */
    private static final short VERSION = 12;

    @Override
    public Stream<Batch> batches(TopicPartition partition, long from, long to) {
        List<Batch> batches = new ArrayList<>();
        for (long next = from; next < to; next = batches.get(batches.size() - 1).nextOffset()) {
            batches.addAll(read(partition, next, to));
        }
        return batches.stream();
    }

    private List<Batch> read(TopicPartition partition, long offset, long to) {
        FetchResponseData.PartitionData response = Patience.until(
                        "broker=%d serves partition=%s offset=%d".formatted(broker, partition, offset))
                .ignoreException(SocketTimeoutException.class)
                .until(() -> fetch(partition, offset), fetched -> FetchResponse.recordsSize(fetched) > 0);
        List<Batch> batches = Batch.between(FetchResponse.recordsOrFail(response), offset, to, this);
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
