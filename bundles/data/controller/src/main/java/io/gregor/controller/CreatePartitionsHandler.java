package io.gregor.controller;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.controller.internal.DuplicateDetector;
import io.gregor.internal.node.Configurations;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreatePartitionsRequest;
import org.apache.kafka.common.requests.CreatePartitionsResponse;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.quota.ControllerMutationQuota;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/** Adds partitions to topics. Stateless. Shared: any thread. */
@Component(configurationPid = Configurations.CONTROLLER, configurationPolicy = ConfigurationPolicy.REQUIRE)
@ServesApi(api_key = 37, role = "controller", api_brief = true)
public final class CreatePartitionsHandler implements RequestHandler {
    /** The first version in which mutations above the quota are refused. */
    private static final int STRICT_QUOTA = 3;

    private final ControllerCalls calls;

    /** Creates the component. */
    @Activate
    public CreatePartitionsHandler(@Reference ControllerCalls calls) {
        this.calls = calls;
    }

    @Override
    public void handle(Request request) {
        CreatePartitionsRequestData data =
                request.body(CreatePartitionsRequest.class).data();
        DuplicateDetector<String> names = new DuplicateDetector<>();
        data.topics().forEach(topic -> names.add(topic.name()));
        Set<String> alterable = calls.authorization()
                .allowed(request.context(), AclOperation.ALTER, ResourceType.TOPIC, names.once(), name -> name);
        List<CreatePartitionsTopic> allowed = data.topics().stream()
                .filter(topic -> alterable.contains(topic.name()))
                .toList();
        ControllerMutationQuota quota = calls.mutations(request, STRICT_QUOTA);
        UnaryOperator<AbstractResponse> recorder = calls.recorder(request);
        ControllerCalls.respondWithQuota(
                request,
                quota,
                calls.controller()
                        .createPartitions(
                                ControllerCalls.context(request, data.timeoutMs(), quota),
                                allowed,
                                data.validateOnly()),
                created -> recorder.apply(new CreatePartitionsResponse(
                        new CreatePartitionsResponseData().setResults(withRefused(created, names, alterable)))));
    }

    private static List<CreatePartitionsTopicResult> withRefused(
            List<CreatePartitionsTopicResult> created, DuplicateDetector<String> names, Set<String> alterable) {
        List<CreatePartitionsTopicResult> results = new ArrayList<>();
        names.repeated()
                .forEach(name -> results.add(new CreatePartitionsTopicResult()
                        .setName(name)
                        .setErrorCode(Errors.INVALID_REQUEST.code())
                        .setErrorMessage("Duplicate topic name.")));
        names.once().stream()
                .filter(name -> !alterable.contains(name))
                .forEach(name -> results.add(new CreatePartitionsTopicResult()
                        .setName(name)
                        .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())));
        results.addAll(created);
        return results;
    }
}
