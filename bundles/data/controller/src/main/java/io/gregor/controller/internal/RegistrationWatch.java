package io.gregor.controller.internal;

import io.gregor.shared.metadata.MetadataWaits;
import io.gregor.shared.registration.Reregistration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.metadata.ControllerRegistration;
import org.apache.kafka.metadata.ListenerInfo;

/**
 * Watches the metadata for the registration of this incarnation of the controller. Shared: any thread; images arrive on
 * the metadata loader thread.
 */
final class RegistrationWatch implements MetadataPublisher, Reregistration.Watch {
    private final int nodeId;
    private final Uuid incarnationId;
    private final CompletableFuture<Void> first = new CompletableFuture<>();
    private final MetadataWaits waits = new MetadataWaits();

    RegistrationWatch(int nodeId, Uuid incarnationId) {
        this.nodeId = nodeId;
        this.incarnationId = incarnationId;
    }

    /** Completes on the metadata loader thread when this controller is first registered. */
    CompletableFuture<Void> first() {
        return first;
    }

    @Override
    public CompletableFuture<Void> registered(ListenerInfo listeners, long timeoutMs) {
        return waits.await(
                image -> ownRegistration(image)
                        .filter(own -> own.listeners().equals(listeners.listeners()))
                        .isPresent(),
                timeoutMs);
    }

    @Override
    public String name() {
        return "RegistrationWatch id=" + nodeId;
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
        waits.onMetadataUpdate(delta, image, manifest);
        if (ownRegistration(image).isPresent()) {
            first.complete(null);
        }
    }

    /** Fails all pending waits, because no further image will arrive. */
    @Override
    public void close() {
        waits.close();
    }

    private Optional<ControllerRegistration> ownRegistration(MetadataImage image) {
        return Optional.ofNullable(image.cluster().controllers().get(nodeId))
                .filter(registration -> registration.incarnationId().equals(incarnationId));
    }
}
