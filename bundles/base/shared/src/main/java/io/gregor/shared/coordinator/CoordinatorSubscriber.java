package io.gregor.shared.coordinator;

import io.gregor.internal.metadata.Coordinator;
import io.gregor.shared.metadata.MetadataSubscriber;
import io.gregor.shared.metadata.MovedReplicas;
import java.util.OptionalInt;
import org.apache.kafka.image.LocalReplicaChanges;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.TopicDelta;
import org.apache.kafka.image.TopicImage;
import org.apache.kafka.image.TopicsDelta;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.fault.FaultHandler;
import org.jspecify.annotations.Nullable;

/**
 * Notifies a coordinator when this broker gains or loses leadership of a partition of its internal topic, and passes
 * all metadata changes to it. Starts the coordinator with the first image. Owned by the metadata loader thread.
 */
public final class CoordinatorSubscriber implements MetadataSubscriber {
    private final int brokerId;
    private final String topic;
    private final int configuredPartitions;
    private final Coordinator coordinator;
    private final FaultHandler faults;

    /**
     * Creates the subscriber of one coordinator.
     *
     * @param topic the coordinator's internal topic
     * @param configuredPartitions the partition count to use while the topic does not exist
     */
    public CoordinatorSubscriber(
            int brokerId, String topic, int configuredPartitions, Coordinator coordinator, FaultHandler faults) {
        this.brokerId = brokerId;
        this.topic = topic;
        this.configuredPartitions = configuredPartitions;
        this.coordinator = coordinator;
        this.faults = faults;
    }

    @Override
    public void begin(MetadataDelta delta, MetadataImage image) {
        attempt("starting up the coordinator", () -> coordinator.startup(() -> partitions(image)));
        follow(delta, image);
    }

    @Override
    public void follow(MetadataDelta delta, MetadataImage image) {
        attempt("updating the coordinator's partition leadership", () -> leadership(delta, image));
        attempt("passing the metadata to the coordinator", () -> coordinator.onMetadataUpdate(delta, image));
    }

    /** Another broker may have led and written meanwhile, so a partition whose epoch has changed is loaded again. */
    @Override
    public void resume(MetadataDelta delta, MetadataImage image) {
        TopicImage last = delta.image().topics().getTopic(topic);
        if (last != null) {
            last.partitions().forEach((index, before) -> {
                PartitionRegistration now = image.topics().getPartition(last.id(), index);
                if (before.leader == brokerId && (now == null || now.leaderEpoch != before.leaderEpoch)) {
                    attempt("unloading a partition", () -> coordinator.onResignation(index, OptionalInt.empty()));
                }
            });
        }
        follow(delta, image);
    }

    private int partitions(MetadataImage image) {
        TopicImage present = image.topics().getTopic(topic);
        return present == null ? configuredPartitions : present.partitions().size();
    }

    private void leadership(MetadataDelta delta, MetadataImage image) {
        TopicsDelta topics = delta.topicsDelta();
        if (topics == null) {
            return;
        }
        if (topics.topicWasDeleted(topic)) {
            resignAll(topics);
        }
        TopicDelta changed = changedTopic(topics, image);
        if (changed == null) {
            return;
        }
        LocalReplicaChanges changes = changed.localChanges(brokerId);
        MovedReplicas.awayFrom(brokerId, topics).stream()
                .filter(moved -> moved.topic().equals(topic))
                .forEach(moved -> coordinator.onResignation(moved.partition(), OptionalInt.empty()));
        changes.electedLeaders()
                .forEach((partition, info) ->
                        coordinator.onElection(partition.partition(), info.partition().leaderEpoch));
        changes.followers()
                .forEach((partition, info) ->
                        coordinator.onResignation(partition.partition(), OptionalInt.of(info.partition().leaderEpoch)));
    }

    /** Passes no epoch: the coordinator would ignore a resignation with the epoch of its election as stale. */
    private void resignAll(TopicsDelta topics) {
        topics.image().getTopic(topic).partitions().forEach((index, partition) -> {
            if (partition.leader == brokerId) {
                coordinator.onResignation(index, OptionalInt.empty());
            }
        });
    }

    private @Nullable TopicDelta changedTopic(TopicsDelta topics, MetadataImage image) {
        TopicImage present = image.topics().getTopic(topic);
        return present == null ? null : topics.changedTopic(present.id());
    }

    private void attempt(String what, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException fault) {
            faults.handleFault("Error " + what + ": topic=" + topic, fault);
        }
    }
}
