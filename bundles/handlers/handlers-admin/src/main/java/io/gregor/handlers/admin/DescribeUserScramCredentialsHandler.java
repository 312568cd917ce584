package io.gregor.handlers.admin;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.admin.internal.ScramDescription;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** DescribeUserScramCredentials: lists the SCRAM mechanisms of users, never their secrets (KIP-554). Immutable. */
@Component
@ServesApi(api_key = 50)
public final class DescribeUserScramCredentialsHandler implements RequestHandler {
    private final ScramDescription description;

    @Activate
    public DescribeUserScramCredentialsHandler(
            @Reference(target = "(role=broker)") Authorization authorization,
            @Reference(target = "(role=broker)") ServedMetadata metadata) {
        description = new ScramDescription(authorization, metadata);
    }

    @Override
    public void handle(Request request) {
        description.respond(request);
    }
}
