package io.gregor.controller;

import io.gregor.api.Request;
import io.gregor.controller.internal.ForwardedContext;
import io.gregor.internal.change.Journal;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.quota.ClientQuotas;
import io.gregor.internal.request.Metered;
import io.gregor.shared.journal.ClientRequest;
import io.gregor.shared.request.AsyncResponses;
import io.gregor.shared.secrets.PluginKeys;
import io.gregor.shared.security.TokenRequests;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.controller.Controller;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.server.quota.ClientQuotaType;
import org.apache.kafka.server.quota.ControllerMutationQuota;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * What the controller's handlers share: the controller, authorization, and responding from the controller's futures.
 * Responses are serialized on the controller thread, which is cheaper than a hand-over to another thread.
 * Shared: any thread.
 */
@Component(
        configurationPid = Configurations.CONTROLLER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = ControllerCalls.class)
public final class ControllerCalls {
    /** The quotas of this role; null while the service is not registered. */
    @Reference(
            target = "(role=controller)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ClientQuotas quotas;

    @Reference(
            target = "(role=controller)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ServedMetadata metadata;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Journal journal;

    private final Controller controller;
    private final Authorization authorization;

    /** Calls this controller. */
    @Activate
    public ControllerCalls(
            @Reference Controller controller, @Reference(target = "(role=controller)") Authorization authorization) {
        this.controller = controller;
        this.authorization = authorization;
    }

    Controller controller() {
        return controller;
    }

    Authorization authorization() {
        return authorization;
    }

    /** Throws ClusterAuthorizationException if the operation on the cluster is not allowed. */
    void requireCluster(Request request, AclOperation operation) {
        authorization.requireCluster(request.context(), operation);
    }

    /** Returns the context for an operation without a deadline. */
    static ControllerRequestContext context(Request request) {
        return new ControllerRequestContext(request.context(), OptionalLong.empty());
    }

    /** Returns the context for an operation that fails if the controller does not start it within the timeout. */
    static ControllerRequestContext context(Request request, int timeoutMs) {
        return new ControllerRequestContext(
                request.context(), ControllerRequestContext.requestTimeoutMsToDeadlineNs(Time.SYSTEM, timeoutMs));
    }

    /** Returns the context for an operation with a timeout whose partition changes are recorded in a quota. */
    static ControllerRequestContext context(Request request, int timeoutMs, ControllerMutationQuota quota) {
        return new ControllerRequestContext(
                request.context(),
                ControllerRequestContext.requestTimeoutMsToDeadlineNs(Time.SYSTEM, timeoutMs),
                partitions -> quota.record(partitions));
    }

    /**
     * Returns the quota for the partitions that a request creates or deletes (KIP-599).
     *
     * @param strictSince the first request version in which mutations above the quota are refused
     */
    ControllerMutationQuota mutations(Request request, int strictSince) {
        ClientQuotas current = quotas;
        return current == null
                ? ControllerMutationQuota.UNBOUNDED_CONTROLLER_MUTATION_QUOTA
                : current.mutations(request.context(), strictSince);
    }

    /**
     * Returns what passes a response on, and records in the journal what its request has changed. A broker records the
     * requests that it forwards. Call it before the change begins, because it keeps the previous values.
     */
    UnaryOperator<AbstractResponse> recorder(Request request) {
        ServedMetadata served = metadata;
        if (served == null || isForwarded(request)) {
            return UnaryOperator.identity();
        }
        ClientRequest sent =
                new ClientRequest(request, request.body(AbstractRequest.class), served.image(), authorization);
        return response -> {
            sent.record(journal, sent.changes(response, served.image(), PluginKeys.NONE));
            return response;
        };
    }

    /** Whether a broker forwarded the request, and so has already run the broker-side checks. */
    static boolean isForwarded(Request request) {
        return request.context() instanceof ForwardedContext;
    }

    /**
     * Whether a broker has checked the change of these resources: it forwarded the request, or changes its own config.
     * Its client id is then its node id, and it must have the right that forwarding takes.
     */
    boolean isCheckedByBroker(Request request, Set<ConfigResource> resources) {
        ConfigResource own = new ConfigResource(
                ConfigResource.Type.BROKER, String.valueOf(request.context().clientId()));
        return isForwarded(request)
                || (!own.isDefault()
                        && resources.equals(Set.of(own))
                        && authorization.isAllowed(
                                request.context(),
                                AclOperation.CLUSTER_ACTION,
                                ResourceType.CLUSTER,
                                Resource.CLUSTER_NAME,
                                false,
                                false));
    }

    /** Whether this client may send delegation token requests, either forwarded or over its own connection. */
    static boolean areTokenRequestsAllowed(Request request) {
        return isForwarded(request)
                ? TokenRequests.areAllowedForwarded(request.context())
                : TokenRequests.areAllowed(request.context());
    }

    /** Responds when the controller's result is ready, and throttles the client if it exceeded the quota. */
    static <T> void respondWithQuota(
            Request request,
            ControllerMutationQuota quota,
            CompletionStage<T> result,
            Function<T, AbstractResponse> response) {
        AsyncResponses.send(request, result, value -> {
            if (request instanceof Metered metered) {
                metered.throttle(ClientQuotaType.CONTROLLER_MUTATION, quota.throttleTime());
            }
            return response.apply(value);
        });
    }
}
