package io.gregor.handlers.admin;

import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.admin.journal.RecordedForwarding;
import io.gregor.internal.broker.Forwarding;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * CreateAcls: the controller stores the ACLs. The response waits until they are in effect on this broker. Immutable.
 */
@Component(service = RequestHandler.class)
@ServesApi(api_key = 30, api_brief = true)
public final class CreateAclsHandler extends ForwardedHandler {
    @Activate
    public CreateAclsHandler(@Reference(service = RecordedForwarding.class) Forwarding forwarding) {
        super(forwarding);
    }
}
