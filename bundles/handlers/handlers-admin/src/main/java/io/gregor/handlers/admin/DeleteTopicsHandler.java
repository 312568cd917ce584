package io.gregor.handlers.admin;

import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.admin.journal.RecordedForwarding;
import io.gregor.internal.broker.Forwarding;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** DeleteTopics: the controller deletes topics by name or by id. Immutable. */
@Component(service = RequestHandler.class)
@ServesApi(api_key = 20, api_brief = true)
public final class DeleteTopicsHandler extends ForwardedHandler {
    @Activate
    public DeleteTopicsHandler(@Reference(service = RecordedForwarding.class) Forwarding forwarding) {
        super(forwarding);
    }
}
