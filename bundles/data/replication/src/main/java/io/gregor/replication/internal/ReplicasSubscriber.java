package io.gregor.replication.internal;

import io.gregor.replication.internal.status.ClusterReplicas;
import io.gregor.shared.metadata.MetadataSubscriber;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;

/** Applies changes of the topics to this broker's partitions. Owned by the metadata loader's thread. */
public final class ReplicasSubscriber implements MetadataSubscriber {
    private final ReplicaManager replicas;
    private final ClusterReplicas view;

    /** Creates a subscriber that updates this replica manager and this view. */
    public ReplicasSubscriber(ReplicaManager replicas, ClusterReplicas view) {
        this.replicas = replicas;
        this.view = view;
    }

    @Override
    public void begin(MetadataDelta delta, MetadataImage image) {
        follow(delta, image);
        replicas.start();
    }

    @Override
    public void resume(MetadataDelta delta, MetadataImage image) {
        begin(delta, image);
    }

    @Override
    public void follow(MetadataDelta delta, MetadataImage image) {
        view.apply(delta, image);
        // first, because a partition's change would hide a new setting from the topic's other partitions
        if (delta.configsDelta() != null) {
            replicas.settingsChanged(delta.configsDelta().changes().keySet().stream()
                    .filter(changed -> changed.type() == ConfigResource.Type.TOPIC)
                    .map(ConfigResource::name)
                    .collect(Collectors.toSet()));
        }
        if (delta.topicsDelta() != null) {
            replicas.apply(delta.topicsDelta());
        }
        if (delta.clusterDelta() != null) {
            replicas.brokersChanged();
        }
    }
}
