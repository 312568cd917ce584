package io.gregor.controller.internal;

import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.metadata.ControllerRegistration;
import org.jspecify.annotations.Nullable;

/**
 * Finds another running controller with this node's id. The quorum accepts both, and each replaces the other's
 * registration without end. The one that came later ends, and the earlier one reports it. Owned by the metadata loader
 * thread.
 */
final class TwinWatch implements MetadataPublisher {
    /** One replacement can be the last request of a process that was killed. */
    private static final int REPLACEMENTS = 2;

    private final int nodeId;
    private final Uuid incarnationId;
    private final Consumer<String> error;
    private final Consumer<String> fatal;
    private @Nullable Uuid earlier;
    private @Nullable Uuid current;
    private @Nullable Uuid twin;
    private int replacements;

    TwinWatch(int nodeId, Uuid incarnationId, Consumer<String> error, Consumer<String> fatal) {
        this.nodeId = nodeId;
        this.incarnationId = incarnationId;
        this.error = error;
        this.fatal = fatal;
    }

    @Override
    public String name() {
        return "TwinWatch id=" + nodeId;
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
        ControllerRegistration registration = image.cluster().controllers().get(nodeId);
        if (registration != null) {
            show(registration);
        }
    }

    @Override
    public void close() {}

    private void show(ControllerRegistration registration) {
        Uuid now = registration.incarnationId();
        if (current == null) {
            earlier = now;
        } else if (current.equals(incarnationId) && !now.equals(incarnationId)) {
            replacements = now.equals(twin) ? replacements + 1 : 1;
            twin = now;
            if (replacements == REPLACEMENTS) {
                (now.equals(earlier) ? fatal : error).accept(line(registration));
            }
        }
        current = now;
    }

    private String line(ControllerRegistration other) {
        return "node.id=" + nodeId + " is in use by another running controller with advertised.listeners="
                + other.listeners().values().stream()
                        .map(one -> one.listener() + "://" + Utils.formatAddress(one.host(), one.port()))
                        .sorted()
                        .collect(Collectors.joining(","))
                + ": give each node a node.id of its own, and format the one that changes on empty log directories;"
                + " what its present ones hold is lost";
    }
}
