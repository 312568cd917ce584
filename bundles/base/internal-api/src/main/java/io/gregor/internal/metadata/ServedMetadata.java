package io.gregor.internal.metadata;

import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.MetadataCache;

/**
 * The metadata that handlers build responses from. It contains only what this node has applied, so a topic appears once
 * its local partitions can serve requests. A service with the property {@code role}. Shared: any thread.
 */
public interface ServedMetadata {
    /** Returns a cache for look-ups in the current image. */
    MetadataCache cache();

    /**
     * Returns the current image. It is the same object until the metadata changes, so responses can be cached by it.
     */
    MetadataImage image();

    /**
     * Returns a future that completes when the image meets the condition; see {@code MetadataWaits.await}. It fails
     * with a TimeoutException after {@code timeoutMs}. The condition may be tested on any thread and must not block.
     */
    CompletableFuture<Void> await(Predicate<MetadataImage> condition, long timeoutMs);
}
