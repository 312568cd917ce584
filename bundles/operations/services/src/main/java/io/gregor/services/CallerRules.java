package io.gregor.services;

import static io.gregor.shared.authorization.AuthorizableContexts.withKafkaApi;

import io.gregor.api.cluster.Clients;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.dispatch.TopicGuards;
import io.gregor.internal.quota.ClientQuotas;
import io.gregor.services.internal.Guards;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.image.MetadataImage;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/**
 * Applies the node's authorizer, filters and quotas to a plugin's caller. It looks them up for each call, so it stays
 * right after its bundle has stopped. Shared: any thread.
 */
final class CallerRules implements Clients, Guards {
    private static final Duration MAX_THROTTLE = Duration.ofSeconds(30);
    private static final String UNKNOWN_FILTER = "(unknown while dispatch is stopped)";

    private final BundleContext context;
    private final Supplier<MetadataImage> image;

    CallerRules(BundleContext context, Supplier<MetadataImage> image) {
        this.context = context;
        this.image = image;
    }

    @Override
    public boolean isAllowed(RequestContext caller, AclOperation operation, ResourceType type, String name) {
        RequestContext known = withKafkaApi(caller, ApiKeys.METADATA);
        // Both roles have the same authorizer.
        return find(Authorization.class)
                .findFirst()
                .flatMap(found -> with(found, service -> service.isAllowed(known, operation, type, name)))
                .orElse(false);
    }

    @Override
    public void throttle(RequestContext caller, Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time=" + time + " must be >= 0");
        }
        int timeMs = (int) (time.compareTo(MAX_THROTTLE) > 0 ? MAX_THROTTLE : time).toMillis();
        if (timeMs > 0) {
            // A context does not say which role serves it.
            find(ClientQuotas.class)
                    .forEach(found -> with(found, quotas -> {
                        quotas.demand(caller, timeMs);
                        return true;
                    }));
        }
    }

    @Override
    public void authorize(RequestContext caller, AclOperation operation, String topic) {
        if (!isAllowed(withKafkaApi(caller, api(operation)), operation, ResourceType.TOPIC, topic)) {
            throw new TopicAuthorizationException(
                    "operation=" + operation + " on topic=" + topic + " is not allowed to principal=" + caller.principal
                            + "; an ACL would allow it",
                    Set.of(topic));
        }
    }

    private static ApiKeys api(AclOperation operation) {
        return operation == AclOperation.WRITE ? ApiKeys.PRODUCE : ApiKeys.FETCH;
    }

    @Override
    public Optional<String> filter(@Nullable RequestContext caller, AclOperation operation, String topic) {
        return askDispatch(guards -> guards.recordFilter(image.get(), api(operation), topic))
                .or(() -> requestFilter(caller, operation, topic));
    }

    @Override
    public Optional<String> requestFilter(@Nullable RequestContext caller, AclOperation operation, String topic) {
        return askDispatch(
                guards -> guards.requestFilter(caller == null ? null : caller.principal, api(operation), topic));
    }

    /** Without an answer, every topic counts as guarded. */
    private Optional<String> askDispatch(Function<TopicGuards, Optional<String>> question) {
        return find(TopicGuards.class)
                .flatMap(found -> with(found, question).stream())
                .reduce((one, other) -> one.or(() -> other))
                .orElse(Optional.of(UNKNOWN_FILTER));
    }

    private <S> Stream<ServiceReference<S>> find(Class<S> type) {
        try {
            return context.getServiceReferences(type, null).stream();
        } catch (InvalidSyntaxException impossible) {
            throw new IllegalStateException("type=" + type, impossible);
        }
    }

    private <S, R> Optional<R> with(ServiceReference<S> reference, Function<S, R> call) {
        S service = context.getService(reference);
        if (service == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(call.apply(service));
        } finally {
            context.ungetService(reference);
        }
    }
}
