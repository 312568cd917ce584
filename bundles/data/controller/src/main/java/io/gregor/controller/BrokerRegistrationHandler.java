package io.gregor.controller;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.controller.internal.Predecessors.Applicant;
import io.gregor.internal.node.Configurations;
import io.gregor.shared.request.AsyncResponses;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.metadata.BrokerRegistrationReply;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/** Registers brokers. Stateless. Shared: any thread. */
@Component(configurationPid = Configurations.CONTROLLER, configurationPolicy = ConfigurationPolicy.REQUIRE)
@ServesApi(api_key = 62, role = "controller", api_brief = true)
public final class BrokerRegistrationHandler implements RequestHandler {
    private final ControllerCalls calls;
    private final RestartedBrokers restarted;

    /** Creates the component. */
    @Activate
    public BrokerRegistrationHandler(@Reference ControllerCalls calls, @Reference RestartedBrokers restarted) {
        this.calls = calls;
        this.restarted = restarted;
    }

    @Override
    public void handle(Request request) {
        calls.requireCluster(request, AclOperation.CLUSTER_ACTION);
        BrokerRegistrationRequest body = request.body(BrokerRegistrationRequest.class);
        ControllerRequestContext context = ControllerCalls.context(request);
        Applicant applicant =
                new Applicant(body.data(), request.context().connectionId, request.context().clientAddress);
        AsyncResponses.send(
                request,
                calls.controller()
                        .registerBroker(context, body.data())
                        .exceptionallyCompose(refusal -> retry(context, applicant, refusal)),
                reply -> new BrokerRegistrationResponse(
                        new BrokerRegistrationResponseData().setBrokerEpoch(reply.epoch())));
    }

    private CompletableFuture<BrokerRegistrationReply> retry(
            ControllerRequestContext context, Applicant applicant, Throwable refusal) {
        if (Errors.forException(refusal) != Errors.DUPLICATE_BROKER_REGISTRATION) {
            return CompletableFuture.failedFuture(refusal);
        }
        return restarted
                .makeWay(applicant)
                .thenCompose(isFree -> isFree
                        ? calls.controller().registerBroker(context, applicant.request())
                        : CompletableFuture.failedFuture(refusal));
    }
}
