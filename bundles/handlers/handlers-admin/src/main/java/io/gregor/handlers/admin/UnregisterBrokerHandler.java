package io.gregor.handlers.admin;

import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.broker.Forwarding;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** UnregisterBroker: the controller removes the registration of a decommissioned broker. Immutable. */
@Component(service = RequestHandler.class)
@ServesApi(api_key = 64, api_brief = true)
public final class UnregisterBrokerHandler extends ForwardedHandler {
    @Activate
    public UnregisterBrokerHandler(@Reference Forwarding forwarding) {
        super(forwarding);
    }
}
