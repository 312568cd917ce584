package io.gregor.handlers.admin;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** CreatePartitions: the controller adds partitions to topics. Immutable. */
@Component
@ServesApi(api_key = 37, api_brief = true)
public final class CreatePartitionsHandler implements RequestHandler {
    private final PartitionRoom room;

    @Activate
    public CreatePartitionsHandler(@Reference PartitionRoom room) {
        this.room = room;
    }

    @Override
    public void handle(Request request) {
        room.forwardIfItFits(
                request,
                partitions -> partitions.of(
                        request.body(CreatePartitionsRequest.class).data()));
    }
}
