package io.gregor.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.cluster.internal.failover.WatchedCluster;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.shared.liveness.Ports;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Tells the active controller what a broker's ports do with this node's connections. Immutable. */
@Component(property = PeerOperation.NAME + "=" + WatchedCluster.PROBE)
public final class Witness implements PeerOperation {
    private final KRaftMetadataCache metadata;

    @Activate
    public Witness(@Reference(target = "(view=applied)") KRaftMetadataCache metadata) {
        this.metadata = metadata;
    }

    /** It connects only to registered addresses, and sends nothing. */
    @Override
    public boolean needsSecret(String operation) {
        return false;
    }

    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        Ports seen = Ports.of(metadata.currentImage().cluster(), Integer.parseInt(new String(payload, UTF_8)));
        return CompletableFuture.completedFuture(seen.name().getBytes(UTF_8));
    }
}
