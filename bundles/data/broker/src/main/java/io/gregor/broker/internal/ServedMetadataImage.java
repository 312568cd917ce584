package io.gregor.broker.internal;

import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.shared.metadata.MetadataWaits;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.metadata.MetadataCache;
import org.apache.kafka.server.util.Scheduler;

/**
 * The metadata that this broker's handlers read. It is installed after the publishers that apply metadata, so they have
 * all applied an image before a client sees it. Shared: any thread; images arrive on the metadata loader thread.
 */
public final class ServedMetadataImage implements ServedMetadata, MetadataPublisher {
    private final int brokerId;
    private final KRaftMetadataCache cache;
    private final MetadataWaits waits;
    private final CompletableFuture<Void> first = new CompletableFuture<>();

    /** Starts with an empty image. */
    public ServedMetadataImage(int brokerId, KRaftMetadataCache cache, Scheduler scheduler) {
        this.brokerId = brokerId;
        this.cache = cache;
        this.waits = new MetadataWaits(scheduler);
    }

    @Override
    public MetadataCache cache() {
        return cache;
    }

    @Override
    public MetadataImage image() {
        return cache.currentImage();
    }

    @Override
    public CompletableFuture<Void> await(Predicate<MetadataImage> condition, long timeoutMs) {
        return waits.await(condition, timeoutMs);
    }

    /** Completes when the first image has arrived. */
    public CompletableFuture<Void> first() {
        return first;
    }

    /** Completes when the image shows this broker unfenced. A registration before {@code epoch} is of an earlier run. */
    public CompletableFuture<Void> unfenced(long epoch) {
        return await(
                image -> {
                    BrokerRegistration broker = image.cluster().broker(brokerId);
                    return broker != null && broker.epoch() >= epoch && !broker.fenced();
                },
                Long.MAX_VALUE);
    }

    @Override
    public String name() {
        return "ServedMetadataPublisher id=" + brokerId;
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
        cache.setImage(image);
        waits.onMetadataUpdate(delta, image, manifest);
        first.complete(null);
    }

    /** Fails all pending waits, because no further image will arrive. */
    @Override
    public void close() {
        waits.close();
    }
}
