package io.gregor.share.internal;

import io.gregor.shared.metadata.MetadataSubscriber;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;

/**
 * Closes all share sessions and share partitions when {@code share.version} drops to 0, which disables share groups.
 * Owned by the metadata loader's thread.
 */
final class ShareVersionSubscriber implements MetadataSubscriber {
    private final SharePartitionManager partitions;

    ShareVersionSubscriber(SharePartitionManager partitions) {
        this.partitions = partitions;
    }

    @Override
    public void begin(MetadataDelta delta, MetadataImage image) {
        turnOffIfDisabled(image); // there may be a predecessor's sessions
    }

    @Override
    public void follow(MetadataDelta delta, MetadataImage image) {
        if (delta.featuresDelta() != null) {
            turnOffIfDisabled(image);
        }
    }

    private void turnOffIfDisabled(MetadataImage image) {
        if (!ShareParts.shareVersion(image.features().finalizedVersions()).supportsShareGroups()) {
            partitions.turnOff();
        }
    }
}
