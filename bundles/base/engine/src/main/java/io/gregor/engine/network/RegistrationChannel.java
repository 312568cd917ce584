package io.gregor.engine.network;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.metadata.ListenerInfo;
import org.apache.kafka.server.common.ControllerRequestCompletionHandler;
import org.apache.kafka.server.common.NodeToControllerChannelManager;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the channel over which Kafka's code registers a node, and puts the current listeners into every registration
 * request. {@link #amend} sends an additional registration with the same incarnation id; Kafka's code does not see its
 * response.
 *
 * <p>Shared: any thread; guarded by itself. The lock is held while a request is queued, so that the remembered request
 * is always the last one queued.
 */
public final class RegistrationChannel implements NodeToControllerChannelManager {
    /** Rewrites the registration requests of one role. */
    public interface Rewriter {
        /** Returns a copy of the request with these listeners; empty if the request is not a registration. */
        Optional<AbstractRequest.Builder<?>> withListeners(AbstractRequest.Builder<?> request, ListenerInfo listeners);
    }

    private final Set<SuccessWatch> unanswered = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isShutDown = new AtomicBoolean();
    private volatile NodeToControllerChannelManager channel;
    private volatile Rewriter rewriter;
    private final AtomicReference<CompletableFuture<Void>> nextSuccess =
            new AtomicReference<>(new CompletableFuture<>());

    @GuardedBy("this")
    private ListenerInfo listeners = ListenerInfo.create(List.of());

    @GuardedBy("this")
    private @Nullable ListenerInfo sentListeners;

    @GuardedBy("this")
    private AbstractRequest.@Nullable Builder<?> sent;

    /** Wraps a channel. {@link #start} and {@link #shutdown} are passed on to it. */
    public RegistrationChannel(NodeToControllerChannelManager channel, Rewriter rewriter) {
        this.channel = channel;
        this.rewriter = rewriter;
    }

    /**
     * Shuts the wrapped channel down and goes on with another, which gets the requests that have no response. Blocks
     * until the previous channel's thread has ended.
     *
     * @param next opens the channel; called afterwards, because both have the same metrics
     */
    public void replace(Supplier<NodeToControllerChannelManager> next, Rewriter nextRewriter)
            throws InterruptedException {
        shutdown();
        NodeToControllerChannelManager opened = next.get();
        opened.start();
        synchronized (this) {
            channel = opened;
            isShutDown.set(false);
            rewriter = nextRewriter;
            unanswered.forEach(watch -> opened.sendRequest(watch.request, watch));
        }
    }

    /** Sets the listeners for all later registrations. */
    public synchronized void listeners(ListenerInfo now) {
        listeners = now;
    }

    /** The listeners that the next registration carries. */
    public synchronized ListenerInfo listeners() {
        return listeners;
    }

    /** Whether the listeners have changed since the last registration was sent. */
    public synchronized boolean isOutdated() {
        return sentListeners != null && !sentListeners.equals(listeners);
    }

    /**
     * Registers again. The future completes with the controller's response. The request is retried until the controller
     * responds or the caller completes the future.
     */
    public CompletableFuture<Void> amend() {
        CompletableFuture<Void> result = new CompletableFuture<>();
        amend(result);
        return result;
    }

    /** Completes with the next response without an error, which shows that a controller is active. */
    public CompletableFuture<Void> nextSuccess() {
        return Objects.requireNonNull(nextSuccess.get());
    }

    @Override
    public void start() {
        channel.start();
    }

    @Override
    public void shutdown() throws InterruptedException {
        if (!isShutDown.getAndSet(true)) {
            channel.shutdown();
        }
    }

    @Override
    public Optional<NodeApiVersions> controllerApiVersions() {
        return channel.controllerApiVersions();
    }

    @Override
    public synchronized void sendRequest(
            AbstractRequest.Builder<? extends AbstractRequest> request, ControllerRequestCompletionHandler done) {
        AbstractRequest.Builder<?> registration =
                rewriter.withListeners(request, listeners).orElse(null);
        if (registration != null) {
            sent = registration;
            sentListeners = listeners;
        }
        SuccessWatch watch = new SuccessWatch(registration == null ? request : registration, done);
        unanswered.add(watch);
        channel.sendRequest(watch.request, watch);
    }

    @Override
    public long getTimeoutMs() {
        return channel.getTimeoutMs();
    }

    private void amend(CompletableFuture<Void> result) {
        try {
            sendAgain(new Amendment(result));
        } catch (IllegalStateException impossible) {
            result.completeExceptionally(impossible);
        }
    }

    /** A retry also carries the listeners that are current when it is sent. */
    private synchronized void sendAgain(Amendment amendment) {
        if (sent == null) {
            throw new IllegalStateException("this node has not registered yet");
        }
        sendRequest(sent, amendment);
    }

    /** Completes {@link #nextSuccess} and passes the response on. */
    private final class SuccessWatch implements ControllerRequestCompletionHandler {
        private final AbstractRequest.Builder<?> request;
        private final ControllerRequestCompletionHandler next;

        SuccessWatch(AbstractRequest.Builder<?> request, ControllerRequestCompletionHandler next) {
            this.request = request;
            this.next = next;
        }

        @Override
        public void onTimeout() {
            unanswered.remove(this);
            next.onTimeout();
        }

        @Override
        public void onComplete(ClientResponse response) {
            unanswered.remove(this);
            if (response.hasResponse() && Amendment.error(response) == Errors.NONE) {
                nextSuccess.getAndSet(new CompletableFuture<>()).complete(null);
            }
            next.onComplete(response);
        }
    }

    /** Handles the response to one amended registration, and retries it after a timeout. */
    private final class Amendment implements ControllerRequestCompletionHandler {
        private final CompletableFuture<Void> result;

        Amendment(CompletableFuture<Void> result) {
            this.result = result;
        }

        @Override
        public void onTimeout() {
            if (!result.isDone()) {
                amend(result);
            }
        }

        @Override
        public void onComplete(ClientResponse response) {
            Errors error = error(response);
            if (error == Errors.NONE) {
                result.complete(null);
            } else {
                result.completeExceptionally(error.exception(
                        "the controller refused the registration: errorCode=" + error + " (" + error.message() + ")"));
            }
        }

        private static Errors error(ClientResponse response) {
            if (response.authenticationException() != null) {
                return Errors.forException(response.authenticationException());
            }
            if (response.versionMismatch() != null) {
                return Errors.UNSUPPORTED_VERSION;
            }
            return response.responseBody().errorCounts().keySet().stream()
                    .filter(error -> error != Errors.NONE)
                    .findFirst()
                    .orElse(Errors.NONE);
        }
    }
}
