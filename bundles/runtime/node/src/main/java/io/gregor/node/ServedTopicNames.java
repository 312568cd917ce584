package io.gregor.node;

import io.gregor.api.TopicNames;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.LastingServices;
import io.gregor.internal.metadata.ServedMetadata;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Resolves topic ids to names for plugins. The service is registered before the broker has metadata, so that a filter
 * need not wait for it. It finds no topic until then. It outlives this bundle, so that an update deactivates no
 * plugin. Shared: any thread.
 */
@Component(service = {})
public final class ServedTopicNames implements TopicNames {

    @Reference(target = "(role=broker)", cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ServedMetadata metadata;

    private final LastingServices lasting;

    /** Called by Declarative Services. */
    @Activate
    public ServedTopicNames(@Reference Handover handover) {
        lasting = handover.services("topic-names");
    }

    @Activate
    void start() {
        lasting.offer(TopicNames.class, this, Map.of());
    }

    /** The runtime clears the field afterwards, but filters go on asking until the successor starts. */
    @Deactivate
    void stop() {
        ServedMetadata served = metadata;
        if (served != null) {
            lasting.renew(TopicNames.class, topicId -> served.cache().getTopicName(topicId));
        }
    }

    @Override
    public Optional<String> name(Uuid topicId) {
        ServedMetadata served = metadata;
        return served == null ? Optional.empty() : served.cache().getTopicName(topicId);
    }
}
