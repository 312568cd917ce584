package io.gregor.storage.internal;

import io.gregor.shared.metadata.MetadataSubscriber;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.server.fault.FaultHandler;

/**
 * Loads the logs when the first image arrives, which identifies the stray logs. Then applies topic config changes. It
 * skips deleted topics, so that their logs keep their config until they are removed. Owned by the metadata loader
 * thread.
 */
public final class LogsSubscriber implements MetadataSubscriber {
    private final LogStore logs;
    private final FaultHandler faults;

    /** A topic config that cannot be applied is reported to {@code faults} and does not affect other topics. */
    public LogsSubscriber(LogStore logs, FaultHandler faults) {
        this.logs = logs;
        this.faults = faults;
    }

    @Override
    public void begin(MetadataDelta delta, MetadataImage image) throws Exception {
        logs.start(image);
    }

    @Override
    public void resume(MetadataDelta delta, MetadataImage image) {
        logs.resume();
        follow(delta, image);
    }

    @Override
    public void follow(MetadataDelta delta, MetadataImage image) {
        if (delta.configsDelta() == null) {
            return;
        }
        for (ConfigResource resource : delta.configsDelta().changes().keySet()) {
            if (resource.type() == ConfigResource.Type.TOPIC && !isDeleted(resource.name(), delta, image)) {
                try {
                    logs.topicConfigChanged(resource.name(), image.configs().configProperties(resource));
                } catch (RuntimeException e) {
                    faults.handleFault("error applying settings of topic=" + resource.name(), e);
                }
            }
        }
    }

    /** If the delta also creates a topic of this name, the logs are still those of the deleted one. */
    private static boolean isDeleted(String topic, MetadataDelta delta, MetadataImage image) {
        return image.topics().getTopic(topic) == null
                || (delta.topicsDelta() != null && delta.topicsDelta().topicWasDeleted(topic));
    }
}
