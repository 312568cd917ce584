package io.gregor.controller;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.Configurations;
import io.gregor.shared.metadata.GregorNodes;
import io.gregor.shared.request.AsyncResponses;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterUserScramCredentialsRequest;
import org.apache.kafka.common.requests.AlterUserScramCredentialsResponse;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/** Stores and deletes SCRAM credentials. Stateless. Shared: any thread. */
@Component(configurationPid = Configurations.CONTROLLER, configurationPolicy = ConfigurationPolicy.REQUIRE)
@ServesApi(api_key = 51, role = "controller", api_brief = true)
public final class AlterUserScramCredentialsHandler implements RequestHandler {
    private final ControllerCalls calls;

    /** Creates the component. */
    @Activate
    public AlterUserScramCredentialsHandler(@Reference ControllerCalls calls) {
        this.calls = calls;
    }

    @Override
    public void handle(Request request) {
        calls.requireCluster(request, AclOperation.ALTER);
        AlterUserScramCredentialsRequest body = request.body(AlterUserScramCredentialsRequest.class);
        if (!body.data().deletions().isEmpty()) {
            ServedMetadata served = Optional.ofNullable(calls.metadata)
                    .orElseThrow(() -> new NotControllerException("the controller does not know its nodes yet"));
            GregorNodes.againstScramDeletion(served.image().cluster()).ifPresent(reason -> {
                throw new PolicyViolationException(reason);
            });
        }
        UnaryOperator<AbstractResponse> recorder = calls.recorder(request);
        AsyncResponses.send(
                request,
                calls.controller().alterUserScramCredentials(ControllerCalls.context(request), body.data()),
                results -> recorder.apply(new AlterUserScramCredentialsResponse(results)));
    }
}
