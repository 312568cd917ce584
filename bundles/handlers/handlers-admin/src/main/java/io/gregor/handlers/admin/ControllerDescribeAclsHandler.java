package io.gregor.handlers.admin;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.admin.internal.DescribeAclsResponder;
import io.gregor.internal.dispatch.Authorization;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** DescribeAcls for clients that connect directly to a controller (KIP-919). Immutable. */
@Component
@ServesApi(api_key = 29, role = "controller")
public final class ControllerDescribeAclsHandler implements RequestHandler {
    private final DescribeAclsResponder responder;

    @Activate
    public ControllerDescribeAclsHandler(@Reference(target = "(role=controller)") Authorization authorization) {
        responder = new DescribeAclsResponder(authorization);
    }

    @Override
    public void handle(Request request) {
        responder.respond(request);
    }
}
