package io.gregor.metadata.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;

/**
 * Queues requests, in order, until this node's controller listeners are open. Kafka's channel would log a warning for
 * each refused connection, and back off. Shared: any thread; guarded by itself.
 */
public final class DeferredControllerChannel implements NodeToControllerChannelManager {
    private final NodeToControllerChannelManager channel;
    private volatile boolean isShutDown;

    /** Completes when the latest request is passed on. The chain is short, since callers wait for their responses. */
    @GuardedBy("this")
    private CompletableFuture<?> passedOn;

    /** Passes requests to {@code channel} once {@code open} completes. */
    public DeferredControllerChannel(NodeToControllerChannelManager channel, CompletableFuture<?> open) {
        this.channel = channel;
        this.passedOn = open;
    }

    @Override
    public synchronized void sendRequest(
            AbstractRequest.Builder<? extends AbstractRequest> request, ControllerRequestCompletionHandler done) {
        if (passedOn.isDone()) {
            channel.sendRequest(request, done);
            return;
        }
        passedOn = passedOn.whenComplete((previous, fault) -> {
            if (!isShutDown) {
                channel.sendRequest(request, done);
            }
        });
    }

    @Override
    public void start() {
        channel.start();
    }

    @Override
    public void shutdown() throws InterruptedException {
        isShutDown = true;
        channel.shutdown();
    }

    @Override
    public Optional<NodeApiVersions> controllerApiVersions() {
        return channel.controllerApiVersions();
    }

    @Override
    public long getTimeoutMs() {
        return channel.getTimeoutMs();
    }
}
