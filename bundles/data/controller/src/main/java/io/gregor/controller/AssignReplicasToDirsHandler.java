package io.gregor.controller;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.node.Configurations;
import io.gregor.shared.request.AsyncResponses;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.AssignReplicasToDirsRequest;
import org.apache.kafka.common.requests.AssignReplicasToDirsResponse;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/** Records which log directory of a broker holds which replica. Stateless. Shared: any thread. */
@Component(configurationPid = Configurations.CONTROLLER, configurationPolicy = ConfigurationPolicy.REQUIRE)
@ServesApi(api_key = 73, role = "controller", api_brief = true)
public final class AssignReplicasToDirsHandler implements RequestHandler {
    private final ControllerCalls calls;

    /** Creates the component. */
    @Activate
    public AssignReplicasToDirsHandler(@Reference ControllerCalls calls) {
        this.calls = calls;
    }

    @Override
    public void handle(Request request) {
        calls.requireCluster(request, AclOperation.CLUSTER_ACTION);
        AssignReplicasToDirsRequest body = request.body(AssignReplicasToDirsRequest.class);
        AsyncResponses.send(
                request,
                calls.controller().assignReplicasToDirs(ControllerCalls.context(request), body.data()),
                AssignReplicasToDirsResponse::new);
    }
}
