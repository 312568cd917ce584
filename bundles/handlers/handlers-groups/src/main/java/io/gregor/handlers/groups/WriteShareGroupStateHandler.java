package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.groups.internal.ShareStateRequests;
import io.gregor.internal.dispatch.Authorization;
import org.apache.kafka.common.requests.WriteShareGroupStateRequest;
import org.apache.kafka.common.requests.WriteShareGroupStateResponse;
import org.apache.kafka.coordinator.share.ShareCoordinator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** WriteShareGroupState (KIP-932): stores the state of share partitions. Sent by brokers. */
@Component
@ServesApi(api_key = 85, api_brief = true)
public final class WriteShareGroupStateHandler implements RequestHandler {
    private final ShareStateRequests requests;

    @Activate
    public WriteShareGroupStateHandler(
            @Reference(target = "(role=broker)") ShareCoordinator coordinator,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.requests = new ShareStateRequests(coordinator, authorization);
    }

    @Override
    public void handle(Request request) {
        requests.handle(
                request,
                request.body(WriteShareGroupStateRequest.class).data(),
                ShareCoordinator::writeState,
                WriteShareGroupStateResponse::toGlobalErrorResponse);
    }
}
