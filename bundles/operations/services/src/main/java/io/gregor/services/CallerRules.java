package io.gregor.services;

import io.gregor.api.FiltersApis;
import io.gregor.api.RequestFilter;
import io.gregor.api.cluster.Clients;
import io.gregor.api.records.FetchedRecords;
import io.gregor.api.records.RecordFilter;
import io.gregor.api.records.WrittenRecords;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.node.Role;
import io.gregor.internal.quota.ClientQuotas;
import io.gregor.rules.Names;
import io.gregor.services.internal.Guards;
import io.gregor.shared.services.PropertyValues;
import io.gregor.shared.topics.PluginTopicConfigs;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.ResourceType;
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
    private static final String FILTER_NAME = "filter.name";

    private final BundleContext context;
    private final Function<String, Set<String>> topicKeys;

    /** The function returns the keys that plugins have on a topic. */
    CallerRules(BundleContext context, Function<String, Set<String>> topicKeys) {
        this.context = context;
        this.topicKeys = topicKeys;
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

    /** Kafka's context throws if an authorizer asks for the type of a request with a new API key, as it does to log. */
    private static RequestContext withKafkaApi(RequestContext caller, ApiKeys api) {
        if (ApiKeys.hasId(caller.header.data().requestApiKey())) {
            return caller;
        }
        return new RequestContext(
                new RequestHeader(api, api.latestVersion(), caller.clientId(), caller.correlationId()),
                caller.connectionId,
                caller.clientAddress,
                caller.clientPort,
                caller.principal,
                caller.listenerName,
                caller.securityProtocol,
                caller.clientInformation,
                caller.fromPrivilegedListener,
                caller.principalSerde);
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
        Set<String> named = PluginTopicConfigs.filterNames(topicKeys.apply(topic));
        Set<String> missing = new TreeSet<>(named);
        for (ServiceReference<RecordFilter> filter : find(RecordFilter.class).toList()) {
            String name = String.join(",", texts(filter, FILTER_NAME));
            missing.remove(name);
            if ((named.contains(name) || names(filter, topic))
                    && with(filter, service -> sees(service, operation)).orElse(true)) {
                return Optional.of(name);
            }
        }
        return missing.stream().findFirst().or(() -> requestFilter(caller, operation, topic));
    }

    @Override
    public Optional<String> requestFilter(@Nullable RequestContext caller, AclOperation operation, String topic) {
        return find(RequestFilter.class)
                .filter(filter -> guards(filter, api(operation), topic) && (caller == null || judges(filter, caller)))
                .map(filter -> String.valueOf(Objects.requireNonNullElse(
                        filter.getProperty("component.name"), filter.getProperty("service.id"))))
                .findFirst();
    }

    private static boolean sees(RecordFilter filter, AclOperation operation) {
        try {
            Method method = operation == AclOperation.WRITE
                    ? filter.getClass().getMethod("filterWrite", WrittenRecords.class)
                    : filter.getClass().getMethod("filterRead", FetchedRecords.class);
            return method.getDeclaringClass() != RecordFilter.class;
        } catch (NoSuchMethodException | LinkageError unknown) {
            return true;
        }
    }

    private static boolean guards(ServiceReference<?> filter, ApiKeys api, String topic) {
        List<String> keys = texts(filter, "api.key");
        return !admits(filter, "filter.fails", "open")
                && (keys.contains(Short.toString(api.id)) || keys.contains(Integer.toString(FiltersApis.ALL_APIS)))
                && admits(filter, Role.PROPERTY, Role.BROKER.property())
                && (texts(filter, "topic").isEmpty() || names(filter, topic));
    }

    /** The listener does not count: the caller may use another one for this API than for reading. */
    private static boolean judges(ServiceReference<?> filter, RequestContext caller) {
        return admits(filter, "principal", caller.principal.getPrincipalType() + ":" + caller.principal.getName());
    }

    private static boolean admits(ServiceReference<?> filter, String property, String value) {
        List<String> values = texts(filter, property);
        return values.isEmpty() || values.contains(value);
    }

    private static boolean names(ServiceReference<?> filter, String topic) {
        return Names.ofFilteredTopics(texts(filter, "topic")).has(topic);
    }

    private static List<String> texts(ServiceReference<?> service, String property) {
        return PropertyValues.of(service.getProperty(property))
                .map(value -> value.toString().strip())
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private <S> Stream<ServiceReference<S>> find(Class<S> type) {
        try {
            return context.getServiceReferences(type, null).stream();
        } catch (InvalidSyntaxException impossible) {
            throw new IllegalStateException("type=" + type, impossible);
        }
    }

    private <S> Optional<Boolean> with(ServiceReference<S> reference, Predicate<S> call) {
        S service = context.getService(reference);
        if (service == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(call.test(service));
        } finally {
            context.ungetService(reference);
        }
    }
}
