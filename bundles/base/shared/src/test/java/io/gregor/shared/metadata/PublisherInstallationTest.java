package io.gregor.shared.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.gregor.internal.metadata.MetadataFeed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.image.publisher.ControllerRegistrationsPublisher;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.server.fault.FaultHandler;
import org.junit.jupiter.api.Test;

class PublisherInstallationTest {
    private final ManualFeed feed = new ManualFeed();
    private final List<Exception> failures = new ArrayList<>();
    private final PublisherInstallation installation =
            new PublisherInstallation(feed, new ControllerRegistrationsPublisher());

    @Test
    void removesThePublisherOnlyAfterItIsInstalled() {
        assertThat(installation.install()).isNotDone();
        CompletableFuture<Void> removal = installation.remove();
        assertThat(feed.removals).isZero();

        feed.installed.complete(null);
        feed.removed.complete(null);

        assertThat(feed.removals).isOne();
        assertThat(removal).isCompleted();
    }

    @Test
    void doesNotRemoveAPublisherThatWasNeverInstalled() {
        assertThat(installation.remove()).isCompleted();
        assertThat(feed.removals).isZero();
    }

    @Test
    void doesNotInstallAPublisherThatHasBeenRemoved() {
        assertThat(installation.remove()).isCompleted();

        assertThat(installation.install()).isCompletedExceptionally();
    }

    @Test
    void doesNotRemoveAPublisherWhoseInstallationFailed() {
        feed.installed.completeExceptionally(new IllegalStateException("loader is closed"));
        assertThat(installation.install()).isCompletedExceptionally();

        assertThat(installation.remove()).isCompleted();
        assertThat(feed.removals).isZero();
    }

    @Test
    void reportsARemovalThatTimesOut() {
        assertThat(installation.install()).isNotDone();

        installation.removeAndWait(0, failures::add);

        assertThat(failures).singleElement().isInstanceOf(TimeoutException.class);
    }

    @Test
    void stopsWaitingWhenInterrupted() {
        assertThat(installation.install()).isNotDone();
        Thread.currentThread().interrupt();

        installation.removeAndWait(60_000, failures::add);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(failures).isEmpty();
    }

    private static final class ManualFeed implements MetadataFeed {
        final CompletableFuture<Void> installed = new CompletableFuture<>();
        final CompletableFuture<Void> removed = new CompletableFuture<>();
        int removals;

        @Override
        public CompletableFuture<Void> install(MetadataPublisher publisher) {
            return installed;
        }

        @Override
        public CompletableFuture<Void> remove(MetadataPublisher publisher) {
            removals++;
            return removed;
        }

        @Override
        public long lastAppliedOffset() {
            return -1;
        }

        @Override
        public FaultHandler publishingFaults() {
            throw new UnsupportedOperationException();
        }
    }
}
