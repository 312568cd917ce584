package io.gregor.handlers.admin;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.handlers.admin.plugin.PluginTopics;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * CreateTopics: the controller creates the topics. The response waits until this broker has applied its part of the
 * change. Immutable.
 */
@Component
@ServesApi(api_key = 19, api_brief = true)
public final class CreateTopicsHandler implements RequestHandler {
    private final PartitionRoom room;
    private final PluginTopics plugins;

    @Activate
    public CreateTopicsHandler(@Reference PartitionRoom room, @Reference PluginTopics plugins) {
        this.room = room;
        this.plugins = plugins;
    }

    @Override
    public void handle(Request request) {
        room.forwardIfItFits(
                request,
                partitions ->
                        partitions.of(request.body(CreateTopicsRequest.class).data()),
                forwarding -> plugins.create(request, forwarding));
    }
}
