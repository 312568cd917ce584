package io.gregor.handlers.admin;

import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.admin.journal.RecordedForwarding;
import io.gregor.internal.broker.Forwarding;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** AlterUserScramCredentials: the controller stores and deletes SCRAM credentials. Immutable. */
@Component(service = RequestHandler.class)
@ServesApi(api_key = 51, api_brief = true)
public final class AlterUserScramCredentialsHandler extends ForwardedHandler {
    @Activate
    public AlterUserScramCredentialsHandler(@Reference(service = RecordedForwarding.class) Forwarding forwarding) {
        super(forwarding);
    }
}
