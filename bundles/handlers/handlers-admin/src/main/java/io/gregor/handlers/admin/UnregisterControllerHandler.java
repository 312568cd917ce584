package io.gregor.handlers.admin;

import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.broker.Forwarding;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** UnregisterController: the active controller removes the registration of a decommissioned controller. Immutable. */
@Component(service = RequestHandler.class)
@ServesApi(api_key = 94, api_brief = true)
public final class UnregisterControllerHandler extends ForwardedHandler {
    @Activate
    public UnregisterControllerHandler(@Reference Forwarding forwarding) {
        super(forwarding);
    }
}
