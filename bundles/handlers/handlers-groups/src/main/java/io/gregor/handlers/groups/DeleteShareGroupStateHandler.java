package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.groups.internal.ShareStateRequests;
import io.gregor.internal.dispatch.Authorization;
import org.apache.kafka.common.requests.DeleteShareGroupStateRequest;
import org.apache.kafka.common.requests.DeleteShareGroupStateResponse;
import org.apache.kafka.coordinator.share.ShareCoordinator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** DeleteShareGroupState (KIP-932): deletes the state of share partitions. Sent by brokers. */
@Component
@ServesApi(api_key = 86, api_brief = true)
public final class DeleteShareGroupStateHandler implements RequestHandler {
    private final ShareStateRequests requests;

    @Activate
    public DeleteShareGroupStateHandler(
            @Reference(target = "(role=broker)") ShareCoordinator coordinator,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.requests = new ShareStateRequests(coordinator, authorization);
    }

    @Override
    public void handle(Request request) {
        requests.handle(
                request,
                request.body(DeleteShareGroupStateRequest.class).data(),
                ShareCoordinator::deleteState,
                DeleteShareGroupStateResponse::toGlobalErrorResponse);
    }
}
