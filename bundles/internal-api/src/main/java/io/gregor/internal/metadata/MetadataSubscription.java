package io.gregor.internal.metadata;

import io.gregor.internal.node.NodeFaults;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the first image and then every change to a subscriber, from {@link #start} until {@link #close}. Shared: the
 * owning component calls {@code start} and {@code close}; the subscriber runs on the metadata loader thread.
 */
public final class MetadataSubscription implements AutoCloseable {
    private static final long REMOVAL_TIMEOUT_MS = 30_000;

    private final MetadataFeed feed;
    private final NodeFaults faults;
    private final String component;
    private final MetadataSubscriber subscriber;
    private @Nullable PublisherInstallation installation;

    /**
     * Creates a subscription that is not started yet.
     *
     * @param component the subscriber's name, used for its publisher and in fault messages
     */
    public MetadataSubscription(MetadataFeed feed, NodeFaults faults, String component, MetadataSubscriber subscriber) {
        this.feed = feed;
        this.faults = faults;
        this.component = component;
        this.subscriber = subscriber;
    }

    /**
     * Subscribes to the feed without waiting.
     *
     * @param onReady called on the metadata loader thread once the first image is applied; must not block
     */
    public void start(Runnable onReady) {
        PublisherInstallation started = new PublisherInstallation(feed, new SubscriberPublisher(onReady));
        installation = started;
        started.install().exceptionally(fault -> {
            faults.fatal(component).handleFault(component + " could not subscribe to the metadata", fault);
            return null;
        });
    }

    /** Unsubscribes and waits for a call in progress. The subscriber is not called after this returns. */
    @Override
    public void close() {
        if (installation != null) {
            installation.removeAndWait(REMOVAL_TIMEOUT_MS, fault -> faults.nonFatal(component)
                    .handleFault("metadata still comes to " + component + " while it stops", fault));
        }
    }

    private final class SubscriberPublisher implements MetadataPublisher {
        private final Runnable onReady;
        private boolean hasFirstImage;

        SubscriberPublisher(Runnable onReady) {
            this.onReady = onReady;
        }

        @Override
        public String name() {
            return component;
        }

        @Override
        public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
            if (!hasFirstImage) {
                hasFirstImage = true;
                begin(delta, image);
            } else {
                follow(delta, image);
            }
        }

        private void begin(MetadataDelta delta, MetadataImage image) {
            try {
                subscriber.begin(delta, image);
            } catch (Exception | Error e) {
                faults.fatal(component).handleFault(component + " could not apply the first metadata image", e);
                return;
            }
            onReady.run();
        }

        private void follow(MetadataDelta delta, MetadataImage image) {
            try {
                subscriber.follow(delta, image);
            } catch (RuntimeException e) {
                feed.publishingFaults()
                        .handleFault(
                                component + " could not apply a change of the metadata: offset=" + image.offset(), e);
            }
        }

        @Override
        public void close() {
            // The owning component closes the subscriber's resources.
        }
    }
}
