package io.gregor.node;

import io.gregor.api.TopicNames;
import io.gregor.internal.metadata.ServedMetadata;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Resolves topic ids to names for plugins. The service is registered before the broker has metadata, so that a filter
 * need not wait for it. It finds no topic until then. Shared: any thread.
 */
@Component
public final class ServedTopicNames implements TopicNames {

    @Reference(target = "(role=broker)", cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ServedMetadata metadata;

    @Override
    public Optional<String> name(Uuid topicId) {
        ServedMetadata served = metadata;
        return served == null ? Optional.empty() : served.cache().getTopicName(topicId);
    }
}
