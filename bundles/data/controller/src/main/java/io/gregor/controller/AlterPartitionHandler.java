package io.gregor.controller;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.node.Configurations;
import io.gregor.shared.request.AsyncResponses;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/** Changes the in-sync replicas of partitions, for their leaders. Stateless. Shared: any thread. */
@Component(configurationPid = Configurations.CONTROLLER, configurationPolicy = ConfigurationPolicy.REQUIRE)
@ServesApi(api_key = 56, role = "controller", api_brief = true)
public final class AlterPartitionHandler implements RequestHandler {
    private final ControllerCalls calls;

    /** Creates the component. */
    @Activate
    public AlterPartitionHandler(@Reference ControllerCalls calls) {
        this.calls = calls;
    }

    @Override
    public void handle(Request request) {
        calls.requireCluster(request, AclOperation.CLUSTER_ACTION);
        AlterPartitionRequest body = request.body(AlterPartitionRequest.class);
        AsyncResponses.send(
                request,
                calls.controller().alterPartition(ControllerCalls.context(request), body.data()),
                AlterPartitionResponse::new);
    }
}
