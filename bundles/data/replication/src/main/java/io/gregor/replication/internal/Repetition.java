package io.gregor.replication.internal;

import io.gregor.replication.internal.partition.Partition;
import java.util.stream.Stream;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsDelta;
import org.apache.kafka.image.TopicsImage;
import org.apache.kafka.image.writer.ImageWriterOptions;
import org.apache.kafka.metadata.PartitionRegistration;

/** Repeats the metadata of partitions that have waited instead of taking their roles. Immutable. */
final class Repetition {
    private Repetition() {}

    /** A change that creates these partitions again, as the image has them. */
    static TopicsDelta of(Stream<Partition> partitions, MetadataImage image) {
        TopicsDelta delta = new TopicsDelta(TopicsImage.EMPTY);
        ImageWriterOptions options = new ImageWriterOptions.Builder(image).build();
        partitions.forEach(partition -> {
            int index = partition.topicPartition().partition();
            TopicImage topic = image.topics().getTopic(partition.topicId());
            PartitionRegistration state =
                    topic == null ? null : topic.partitions().get(index);
            if (topic != null && state != null) {
                if (delta.changedTopic(topic.id()) == null) {
                    delta.replay(new TopicRecord().setTopicId(topic.id()).setName(topic.name()));
                }
                delta.replay((PartitionRecord)
                        state.toRecord(topic.id(), index, options).message());
            }
        });
        return delta;
    }
}
