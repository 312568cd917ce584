package io.gregor.shared.metadata;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.metadata.MetadataFeed;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.jspecify.annotations.Nullable;

/**
 * Installs one publisher in the {@link MetadataFeed} and removes it again. A publisher that was never installed is not
 * removed, because Kafka's metadata loader treats that as a fault. Shared: any thread; see {@link #removeAndWait}.
 */
public final class PublisherInstallation {
    private final MetadataFeed feed;
    private final MetadataPublisher publisher;

    @GuardedBy("this")
    private @Nullable CompletableFuture<Void> installed;

    @GuardedBy("this")
    private boolean isRemoved;

    /** Does not install the publisher yet. */
    public PublisherInstallation(MetadataFeed feed, MetadataPublisher publisher) {
        this.feed = feed;
        this.publisher = publisher;
    }

    /** Returns the name of the publisher. */
    public String name() {
        return publisher.name();
    }

    /**
     * Installs the publisher; call it once. The future may complete before the publisher receives its first image. The future fails
     * after {@link #remove}, because a publisher that a late thread installs would keep its name from its successor.
     */
    public synchronized CompletableFuture<Void> install() {
        if (isRemoved) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("publisher=" + name() + " has been removed"));
        }
        CompletableFuture<Void> started = feed.install(publisher);
        installed = started;
        return started;
    }

    /** Removes and closes the publisher. The future completes when the publisher will not be called again. */
    public synchronized CompletableFuture<Void> remove() {
        isRemoved = true;
        CompletableFuture<Void> started = installed;
        if (started == null || started.isCompletedExceptionally()) {
            return CompletableFuture.completedFuture(null);
        }
        return started.thenCompose(nothing -> feed.remove(publisher));
    }

    /**
     * Like {@link #remove}, but blocks, so the metadata loader thread must not call it. An interrupt ends the wait and
     * stays set.
     *
     * @param onFailure called on the calling thread if the removal fails or times out
     */
    public void removeAndWait(long timeoutMs, Consumer<Exception> onFailure) {
        try {
            remove().get(timeoutMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            onFailure.accept(e);
        }
    }
}
