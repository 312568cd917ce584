package io.gregor.internal.broker;

import io.gregor.api.Request;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.NodeApiVersions;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/** Forwards requests to the active controller (KIP-590). A service of the broker bundle. Shared: any thread. */
public interface Forwarding {
    /**
     * Forwards a request. Sends the controller's response to the client once this broker has applied what the request
     * changed.
     */
    void forward(Request request);

    /**
     * Forwards a different body on behalf of a request; the caller responds to the client.
     *
     * @param done receives the controller's response once this broker has applied the change; must not block. It is
     *     empty if the controller does not support the API version; the client then has to fetch the API versions again.
     */
    void forward(Request request, AbstractRequest body, Consumer<Optional<AbstractResponse>> done);

    /** Returns the API versions of the active controller; empty until they are known. */
    Optional<NodeApiVersions> controllerApiVersions();
}
