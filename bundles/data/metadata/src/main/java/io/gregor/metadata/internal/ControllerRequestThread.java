package io.gregor.metadata.internal;

import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.ControllerInformation;
import org.apache.kafka.server.NodeToControllerRequestThread;
import org.apache.kafka.server.util.RequestAndCompletionHandler;

/**
 * Sends to the leader that Raft knows. Kafka's thread keeps a controller until that one disconnects or denies being
 * active, which a former leader that was installed anew as a quorum of its own never does. Owned by this thread.
 */
final class ControllerRequestThread extends NodeToControllerRequestThread {
    private final Supplier<ControllerInformation> controllers;

    ControllerRequestThread(
            KafkaClient client,
            Supplier<ControllerInformation> controllers,
            String name,
            int socketTimeoutMs,
            long retryTimeoutMs) {
        super(client, new ManualMetadataUpdater(), controllers, socketTimeoutMs, Time.SYSTEM, name, retryTimeoutMs);
        this.controllers = controllers;
    }

    @Override
    public Collection<RequestAndCompletionHandler> generateRequests() {
        Collection<RequestAndCompletionHandler> requests = super.generateRequests();
        for (RequestAndCompletionHandler request : requests) {
            if (isIdle() && isReplaced(request.destination)) {
                requeue(request);
                return List.of(); // there is one request at most
            }
        }
        return requests;
    }

    /** A late NOT_CONTROLLER of the previous leader would close the connection to the new one. */
    private boolean isIdle() {
        return !hasUnsentRequests() && !networkClient.hasInFlightRequests();
    }

    private boolean isReplaced(Node controller) {
        return controllers
                .get()
                .node()
                .filter(leader -> leader.id() != controller.id())
                .isPresent();
    }

    /** After a disconnect, Kafka's thread puts the request back and looks the leader up. */
    private void requeue(RequestAndCompletionHandler request) {
        String destination = request.destination.idString();
        networkClient.close(destination);
        request.handler.onComplete(new ClientResponse(
                null, null, destination, request.creationTimeMs, request.creationTimeMs, true, null, null, null));
        wakeup();
    }
}
