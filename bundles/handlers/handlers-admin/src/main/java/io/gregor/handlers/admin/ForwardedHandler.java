package io.gregor.handlers.admin;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.internal.broker.Forwarding;

/**
 * Forwards a request to the active controller and returns its response. The controller authorizes and validates the
 * request. Immutable.
 *
 * <p>Each forwarded API has its own subclass, which adds only the API key. That way a reader finds the API by its class
 * name, the list of handlers shows that name, and an operator can disable or replace a single API. Each subclass must
 * name its service, because {@code @Component} only considers directly implemented interfaces.
 */
abstract class ForwardedHandler implements RequestHandler {
    private final Forwarding forwarding;

    ForwardedHandler(Forwarding forwarding) {
        this.forwarding = forwarding;
    }

    @Override
    public final void handle(Request request) {
        forwarding.forward(request);
    }
}
