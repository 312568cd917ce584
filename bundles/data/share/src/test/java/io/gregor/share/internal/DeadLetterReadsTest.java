package io.gregor.share.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.replication.Replicas;
import io.gregor.shared.topics.PluginTopicConfigs;
import io.gregor.testing.Fake;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.server.storage.log.FetchIsolation;
import org.apache.kafka.server.storage.log.FetchParams;
import org.apache.kafka.server.storage.log.FetchPartitionData;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadLetterReadsTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(Uuid.randomUuid(), 0, "t");
    private static final MemoryRecords STORED =
            MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]));

    @SuppressWarnings("unchecked")
    private final Replicas replicas = Fake.of(Replicas.class, (proxy, method, arguments) -> {
        ((Consumer<List<FetchPartitionData>>) arguments[2])
                .accept(List.of(new FetchPartitionData(
                        Errors.NONE,
                        1,
                        0,
                        STORED,
                        Optional.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        OptionalInt.empty(),
                        false)));
        return null;
    });

    @ParameterizedTest
    @CsvSource({"filter.mask.fields, false", "plugin.note.text, true"})
    void recordsOfAGuardedTopicAreNotCopied(String key, boolean isCopied) {
        MetadataDelta delta =
                new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        delta.replay(new TopicRecord().setName("t").setTopicId(PARTITION.topicId()));
        delta.replay(
                PluginTopicConfigs.record(PARTITION.topicId(), key, "value").message());
        FetchParams params = new FetchParams(-1, -1, 0, 1, 1_000, FetchIsolation.HIGH_WATERMARK, Optional.empty());

        var read = new DeadLetterReads(replicas, () -> delta.apply(MetadataProvenance.EMPTY), Time.SYSTEM)
                .readAsync(params, Set.of(PARTITION), Map.of(), Map.of(), true);

        assertThat(read.join().get(PARTITION).info().records).isEqualTo(isCopied ? STORED : MemoryRecords.EMPTY);
    }
}
