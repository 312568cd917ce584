package io.gregor.internal.metadata;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.server.fault.FaultHandler;

/**
 * The stream of metadata changes. A service of the metadata bundle. The metadata loader thread calls the publishers one
 * at a time, in the order of their installation. Each publisher first receives the whole image. Components use the feed
 * through {@code MetadataSubscription} or {@code PublisherInstallation}. Shared: any thread.
 */
public interface MetadataFeed {
    /** Installs a publisher. The future may complete before the publisher receives its first image. */
    CompletableFuture<Void> install(MetadataPublisher publisher);

    /** Removes and closes a publisher. The future completes when the publisher will not be called again. */
    CompletableFuture<Void> remove(MetadataPublisher publisher);

    /** The offset of the last metadata record that every publisher has seen; -1 before the first. */
    long lastAppliedOffset();

    /** Takes the faults of publishers that cannot apply a change; see {@link MetadataHealth#publishing}. */
    FaultHandler publishingFaults();
}
