package io.gregor.handlers.admin;

import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.admin.journal.RecordedForwarding;
import io.gregor.internal.broker.Forwarding;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * DeleteAcls: the controller deletes the ACLs. The response waits until they no longer apply on this broker. Immutable.
 */
@Component(service = RequestHandler.class)
@ServesApi(api_key = 31, api_brief = true)
public final class DeleteAclsHandler extends ForwardedHandler {
    @Activate
    public DeleteAclsHandler(@Reference(service = RecordedForwarding.class) Forwarding forwarding) {
        super(forwarding);
    }
}
