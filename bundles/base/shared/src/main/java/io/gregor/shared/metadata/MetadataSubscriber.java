package io.gregor.shared.metadata;

import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;

/** Applies metadata to one component. Called on the metadata loader thread, one call at a time. */
public interface MetadataSubscriber {
    /**
     * Applies the first image. The component is ready when this returns.
     *
     * @param delta the difference between the empty image and this one
     * @throws Exception if the image cannot be applied, which is fatal for the node
     */
    void begin(MetadataDelta delta, MetadataImage image) throws Exception;

    /**
     * Applies a change. An exception is logged and counted, and later changes are still delivered.
     *
     * @param image the metadata after the change
     */
    void follow(MetadataDelta delta, MetadataImage image);

    /**
     * Takes the place of {@link #begin} for a component that has the state of a predecessor.
     *
     * @param delta as for a snapshot, from the predecessor's last image: all that exists looks new, and the rest deleted
     */
    default void resume(MetadataDelta delta, MetadataImage image) {
        follow(delta, image);
    }
}
