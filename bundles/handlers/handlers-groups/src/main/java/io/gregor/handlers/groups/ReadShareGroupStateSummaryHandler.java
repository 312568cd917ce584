package io.gregor.handlers.groups;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.groups.internal.ShareStateRequests;
import io.gregor.internal.dispatch.Authorization;
import org.apache.kafka.common.requests.ReadShareGroupStateSummaryRequest;
import org.apache.kafka.common.requests.ReadShareGroupStateSummaryResponse;
import org.apache.kafka.coordinator.share.ShareCoordinator;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * ReadShareGroupStateSummary (KIP-932): reads the start offsets of share partitions, without their in-flight records.
 * Sent by brokers.
 */
@Component
@ServesApi(api_key = 87, api_brief = true)
public final class ReadShareGroupStateSummaryHandler implements RequestHandler {
    private final ShareStateRequests requests;

    @Activate
    public ReadShareGroupStateSummaryHandler(
            @Reference(target = "(role=broker)") ShareCoordinator coordinator,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.requests = new ShareStateRequests(coordinator, authorization);
    }

    @Override
    public void handle(Request request) {
        requests.handle(
                request,
                request.body(ReadShareGroupStateSummaryRequest.class).data(),
                ShareCoordinator::readStateSummary,
                ReadShareGroupStateSummaryResponse::toGlobalErrorResponse);
    }
}
