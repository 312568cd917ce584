package io.gregor.testsupport.docs;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.api.cluster.Clients;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.resource.ResourceType;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Replaces ListGroups with an empty list. The replaced handler checks nothing any more, so this one does. */
@Component(property = "service.ranking:Integer=100")
@ServesApi(api_key = 16)
public final class NoGroupListing implements RequestHandler {
    @Reference
    Clients clients;

    @Override
    public void handle(Request request) {
        if (!clients.isAllowed(request.context(), AclOperation.DESCRIBE, ResourceType.CLUSTER, "kafka-cluster")) {
            throw new ClusterAuthorizationException("listing groups needs DESCRIBE on the cluster");
        }
        request.respond(new ListGroupsResponseData());
    }
}
