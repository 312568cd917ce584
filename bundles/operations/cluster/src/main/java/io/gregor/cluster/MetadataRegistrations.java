package io.gregor.cluster;

import io.gregor.cluster.internal.rollout.Registrations;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.shared.metadata.PublisherInstallation;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.image.ClusterDelta;
import org.apache.kafka.image.ClusterImage;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.ControllerRegistration;
import org.apache.kafka.metadata.KRaftMetadataCache;

/** Follows the metadata only once a plugin has been rolled out. Shared: any thread. */
final class MetadataRegistrations implements Registrations, MetadataPublisher {
    private final KRaftMetadataCache metadata;
    private final PublisherInstallation installation;
    private volatile Consumer<Set<Integer>> listener = nodes -> {};
    private volatile ClusterImage seen = ClusterImage.EMPTY;

    MetadataRegistrations(KRaftMetadataCache metadata, MetadataFeed feed) {
        this.metadata = metadata;
        this.installation = new PublisherInstallation(feed, this);
    }

    @Override
    public long offset() {
        return metadata.currentImage().offset();
    }

    @Override
    public String incarnation(int node) {
        ClusterImage cluster = metadata.currentImage().cluster();
        BrokerRegistration broker = cluster.broker(node);
        ControllerRegistration controller = cluster.controllers().get(node);
        if (broker != null) {
            return broker.incarnationId().toString();
        }
        return controller == null ? "" : controller.incarnationId().toString();
    }

    @Override
    public void watch(Consumer<Set<Integer>> changes) {
        listener = changes;
        seen = metadata.currentImage().cluster();
        var unused = installation.install();
    }

    @Override
    public String name() {
        return "rollouts";
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
        ClusterDelta changes = delta.clusterDelta();
        // The first delta has all nodes, although none may have changed since watch.
        if (changes != null && !(delta.image().isEmpty() && seen.equals(image.cluster()))) {
            Set<Integer> nodes = new HashSet<>(changes.changedBrokers().keySet());
            nodes.addAll(changes.changedControllers().keySet());
            listener.accept(nodes);
        }
    }

    void stop(long limitMs) {
        installation.removeAndWait(limitMs, late -> listener = nodes -> {});
    }

    @Override
    public void close() {
        // It holds nothing.
    }
}
