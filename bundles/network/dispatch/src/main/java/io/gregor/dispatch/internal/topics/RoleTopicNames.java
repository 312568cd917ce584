package io.gregor.dispatch.internal.topics;

import io.gregor.api.TopicNames;
import io.gregor.internal.metadata.ServedMetadata;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** The topic names in the metadata that a role's handlers answer from. Shared: any thread. */
public final class RoleTopicNames implements TopicNames {
    private final AtomicReference<@Nullable ServedMetadata> metadata = new AtomicReference<>();

    /** Uses this metadata from now on. */
    public void bind(ServedMetadata served) {
        metadata.set(served);
    }

    /** Forgets this metadata, unless it was replaced. */
    public void unbind(ServedMetadata served) {
        metadata.compareAndSet(served, null);
    }

    /** Null while the role has no metadata. */
    public @Nullable ServedMetadata served() {
        return metadata.get();
    }

    @Override
    public Optional<String> name(Uuid topicId) {
        if (topicId.equals(Uuid.METADATA_TOPIC_ID)) {
            return Optional.of(Topic.CLUSTER_METADATA_TOPIC_NAME);
        }
        ServedMetadata served = metadata.get();
        return served == null ? Optional.empty() : served.cache().getTopicName(topicId);
    }
}
