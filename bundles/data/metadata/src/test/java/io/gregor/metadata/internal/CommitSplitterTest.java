package io.gregor.metadata.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.internals.MemoryBatchReader;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.snapshot.SnapshotReader;
import org.junit.jupiter.api.Test;

class CommitSplitterTest implements RaftClient.Listener<ApiMessageAndVersion> {
    private MetadataImage image = MetadataImage.EMPTY;
    private int closes;

    @Test
    void aTopicThatIsCreatedAgainHasNoConfigOfTheDeletedOne() {
        new CommitSplitter(this).handleCommit(createDeleteCreate());

        assertThat(image.topics().getTopic("t")).isNotNull();
        assertThat(configs()).isEmpty();
        assertThat(closes).isEqualTo(1);
    }

    /** The splitter can go when this fails. */
    @Test
    void kafkaKeepsTheConfigWithinOneDelta() {
        handleCommit(createDeleteCreate());

        assertThat(configs()).containsKey("retention.ms");
    }

    private Map<String, String> configs() {
        return image.configs().configMapForResource(new ConfigResource(ConfigResource.Type.TOPIC, "t"));
    }

    private BatchReader<ApiMessageAndVersion> createDeleteCreate() {
        Uuid first = Uuid.randomUuid();
        List<Batch<ApiMessageAndVersion>> batches = new ArrayList<>();
        for (ApiMessage record : List.of(
                new TopicRecord().setName("t").setTopicId(first),
                new ConfigRecord()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName("t")
                        .setName("retention.ms")
                        .setValue("1"),
                new RemoveTopicRecord().setTopicId(first),
                new TopicRecord().setName("t").setTopicId(Uuid.randomUuid()))) {
            batches.add(Batch.data(batches.size(), 1, 0, 1, List.of(new ApiMessageAndVersion(record, (short) 0))));
        }
        return MemoryBatchReader.of(batches, read -> closes++);
    }

    /** Builds one delta from a commit, as the loader does. */
    @Override
    public void handleCommit(BatchReader<ApiMessageAndVersion> commit) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        commit.forEachRemaining(batch -> batch.forEach(record -> delta.replay(record.message())));
        image = delta.apply(MetadataProvenance.EMPTY);
        commit.close();
    }

    @Override
    public void handleLoadSnapshot(SnapshotReader<ApiMessageAndVersion> snapshot) {}

    @Override
    public void handleLoadBootstrap(SnapshotReader<ApiMessageAndVersion> snapshot) {}
}
