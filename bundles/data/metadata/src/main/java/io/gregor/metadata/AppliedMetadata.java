package io.gregor.metadata;

import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.metadata.MetadataHealth;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.Configurations;
import io.gregor.shared.metadata.MetadataWaits;
import io.gregor.shared.metadata.PublisherInstallation;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.metadata.MetadataCache;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The metadata that the controller's handlers read: each image as soon as it is loaded. Shared: any thread. */
@Component(
        configurationPid = Configurations.CONTROLLER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        property = "role=controller")
public final class AppliedMetadata implements ServedMetadata {
    private static final Logger LOGGER = LoggerFactory.getLogger(AppliedMetadata.class);
    private static final long REMOVAL_TIMEOUT_MS = 5_000;

    private final KRaftMetadataCache cache;
    private final MetadataWaits waits = new MetadataWaits();
    private final PublisherInstallation installation;

    /** Installs the publisher that completes the waits. */
    @Activate
    public AppliedMetadata(
            @Reference(target = "(view=applied)") KRaftMetadataCache cache,
            @Reference MetadataFeed feed,
            @Reference MetadataHealth health) {
        this.cache = cache;
        this.installation = new PublisherInstallation(feed, waits);
        installation.install().exceptionally(fault -> {
            health.publishing().handleFault("the controller's view of the metadata could not be installed", fault);
            return null;
        });
    }

    /** Removes the publisher. */
    @Deactivate
    void deactivate() {
        installation.removeAndWait(
                REMOVAL_TIMEOUT_MS,
                fault -> LOGGER.warn("publisher could not be removed: publisher={}", waits.name(), fault));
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
}
