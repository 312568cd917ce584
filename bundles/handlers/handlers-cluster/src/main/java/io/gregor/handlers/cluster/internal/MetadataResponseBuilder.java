package io.gregor.handlers.cluster.internal;

import io.gregor.internal.broker.AutoTopicCreation;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.shared.topics.StateTopics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.metadata.MetadataCache;
import org.jspecify.annotations.Nullable;

/** Builds the response to one Metadata request, with Kafka's error codes. Owned by one call of a handler. */
public final class MetadataResponseBuilder {
    /** The first version in which a request may identify a topic by id alone. */
    private static final short TOPIC_ID_VERSION = 12;

    /** Before this version, a leader that lacks the client's listener is reported as LEADER_NOT_AVAILABLE. */
    private static final short LISTENER_ERROR_VERSION = 6;

    private final MetadataCache view;
    private final Authorization authorization;
    private final NodeIdentity identity;
    private final @Nullable AutoTopicCreation autoTopics;
    private final RequestContext context;
    private boolean isCacheable = true;

    /**
     * A response, and whether it depends on the image alone and can therefore be cached.
     *
     * @param response the response body
     * @param isCacheable false if permissions were checked, or a topic was missing: its creation may be in progress
     */
    public record Result(MetadataResponseData response, boolean isCacheable) {}

    /** Prepares for one request; {@code autoTopics} is null if missing topics are not created. */
    public MetadataResponseBuilder(
            MetadataCache view,
            Authorization authorization,
            NodeIdentity identity,
            @Nullable AutoTopicCreation autoTopics,
            RequestContext context) {
        this.view = view;
        this.authorization = authorization;
        this.identity = identity;
        this.autoTopics = autoTopics;
        this.context = context;
    }

    /**
     * Builds the response.
     *
     * @throws InvalidRequestException if the request identifies topics in a way that its version does not support
     */
    public Result build(MetadataRequest request) {
        if (!request.isAllTopics()) {
            request.data().topics().forEach(topic -> check(topic, request.version()));
        }
        List<MetadataResponseTopic> topics = new ArrayList<>();
        Set<String> requested = requested(request, topics);
        Set<String> visible = visible(request, requested, topics);
        boolean create = autoTopics != null && request.allowAutoTopicCreation() && !request.isAllTopics();
        Set<String> allowed = create ? withoutForbiddenCreations(visible, topics) : visible;
        List<MetadataResponseTopic> found = view.getTopicMetadata(
                allowed, context.listenerName, request.version() == 0, request.version() >= LISTENER_ERROR_VERSION);
        found.forEach(topic -> topic.setIsInternal(topic.isInternal() || StateTopics.isState(topic.name())));
        topics.addAll(found);
        if (found.size() < allowed.size() && !request.isAllTopics()) {
            topics.addAll(missing(allowed, found, create ? autoTopics : null));
        }
        if (request.version() >= 8 && request.data().includeTopicAuthorizedOperations()) {
            topics.stream()
                    .filter(topic -> topic.name() != null && allowed.contains(topic.name()))
                    .forEach(topic -> topic.setTopicAuthorizedOperations(
                            authorization.allowedOperations(context, ResourceType.TOPIC, topic.name())));
        }
        return new Result(response(request, topics), isCacheable);
    }

    private static void check(MetadataRequestTopic topic, short version) {
        if (version < TOPIC_ID_VERSION && topic.name() == null) {
            throw new InvalidRequestException("Topic name can not be null for version " + version);
        }
        if (version < TOPIC_ID_VERSION && !topic.topicId().equals(Uuid.ZERO_UUID)) {
            throw new InvalidRequestException("Topic IDs are not supported in requests for version " + version);
        }
        if (topic.name() == null && topic.topicId().equals(Uuid.ZERO_UUID)) {
            throw new InvalidRequestException("a requested topic must have a name or an id");
        }
    }

    /**
     * Returns the names of the requested topics. If the request has any topic id, its names are ignored. Adds an error
     * for each unknown id.
     */
    private Set<String> requested(MetadataRequest request, List<MetadataResponseTopic> results) {
        if (request.isAllTopics()) {
            return view.getAllTopics();
        }
        Set<Uuid> ids = new LinkedHashSet<>(request.topicIds());
        ids.remove(Uuid.ZERO_UUID);
        if (ids.isEmpty()) {
            return new LinkedHashSet<>(request.topics());
        }
        Set<String> names = new LinkedHashSet<>();
        for (Uuid id : ids) {
            view.getTopicName(id)
                    .ifPresentOrElse(names::add, () -> results.add(failed(Errors.UNKNOWN_TOPIC_ID, null, id)));
        }
        isCacheable &= results.isEmpty();
        return names;
    }

    /**
     * Returns the topics that the client may describe. Adds an error for each other topic, unless the request is for
     * all topics.
     */
    private Set<String> visible(MetadataRequest request, Set<String> requested, List<MetadataResponseTopic> results) {
        if (authorization.isOpen()) {
            return requested;
        }
        isCacheable = false;
        if (request.isAllTopics()) {
            authorization.noteListing(context, ResourceType.TOPIC);
            // The client has not asked for the topics that it may not see, so they are no denials.
            Set<String> seen = new LinkedHashSet<>(requested);
            seen.removeIf(name ->
                    !authorization.isAllowed(context, AclOperation.DESCRIBE, ResourceType.TOPIC, name, true, false));
            return seen;
        }
        Set<String> allowed = authorization.allowed(
                context, AclOperation.DESCRIBE, ResourceType.TOPIC, requested, Function.identity());
        boolean byId = request.topicIds().stream().anyMatch(id -> !id.equals(Uuid.ZERO_UUID));
        Set<String> kept = new LinkedHashSet<>();
        for (String name : requested) {
            if (allowed.contains(name)) {
                kept.add(name);
            } else if (byId) {
                results.add(failed(Errors.TOPIC_AUTHORIZATION_FAILED, null, view.getTopicId(name)));
            } else {
                results.add(failed(Errors.TOPIC_AUTHORIZATION_FAILED, name, Uuid.ZERO_UUID));
            }
        }
        return kept;
    }

    private Set<String> withoutForbiddenCreations(Set<String> names, List<MetadataResponseTopic> results) {
        Set<String> absent = new LinkedHashSet<>(names);
        absent.removeIf(view::contains);
        if (absent.isEmpty()
                || authorization.isAllowed(
                        context, AclOperation.CREATE, ResourceType.CLUSTER, Resource.CLUSTER_NAME, true, false)) {
            return names;
        }
        Set<String> creatable =
                authorization.allowed(context, AclOperation.CREATE, ResourceType.TOPIC, absent, Function.identity());
        Set<String> allowed = new LinkedHashSet<>(names);
        for (String name : absent) {
            if (!creatable.contains(name)) {
                allowed.remove(name);
                results.add(failed(Errors.TOPIC_AUTHORIZATION_FAILED, name, Uuid.ZERO_UUID)
                        .setIsInternal(Topic.isInternal(name)));
            }
        }
        return allowed;
    }

    private List<MetadataResponseTopic> missing(
            Set<String> allowed, List<MetadataResponseTopic> found, @Nullable AutoTopicCreation creator) {
        isCacheable = false;
        Set<String> missing = new LinkedHashSet<>(allowed);
        Set<String> present = new HashSet<>();
        found.forEach(topic -> present.add(topic.name()));
        missing.removeAll(present);
        if (creator != null) {
            return creator.create(missing, context);
        }
        return missing.stream()
                .map(name ->
                        failed(missingError(name), name, view.getTopicId(name)).setIsInternal(Topic.isInternal(name)))
                .toList();
    }

    private static Errors missingError(String name) {
        try {
            Topic.validate(name);
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        } catch (InvalidTopicException bad) {
            return Errors.INVALID_TOPIC_EXCEPTION;
        }
    }

    private static MetadataResponseTopic failed(Errors error, @Nullable String name, Uuid id) {
        return new MetadataResponseTopic()
                .setErrorCode(error.code())
                .setName(name)
                .setTopicId(id);
    }

    private MetadataResponseData response(MetadataRequest request, List<MetadataResponseTopic> topics) {
        List<Node> brokers = brokers(topics);
        MetadataResponseData response = new MetadataResponseData()
                .setClusterId(identity.clusterId())
                .setControllerId(controllerId(brokers))
                .setClusterAuthorizedOperations(clusterOperations(request));
        for (Node broker : brokers) {
            response.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(broker.id())
                            .setHost(broker.host())
                            .setPort(broker.port())
                            .setRack(broker.rack()));
        }
        topics.forEach(response.topics()::add);
        return response;
    }

    /**
     * Leaves out a broker in controlled shutdown as soon as it leads none of the partitions. A client asks once, when the leaders
     * move, and kafkajs would sleep in turns of 5 s for a listed broker without partitions, until after that one is back.
     */
    private List<Node> brokers(List<MetadataResponseTopic> topics) {
        List<Node> alive = view.getAliveBrokerNodes(context.listenerName);
        List<Node> staying = alive.stream()
                .filter(broker -> !view.isBrokerShuttingDown(broker.id()) || leadsAny(broker, topics))
                .toList();
        return staying.isEmpty() ? alive : staying;
    }

    private static boolean leadsAny(Node broker, List<MetadataResponseTopic> topics) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.leaderId() == broker.id());
    }

    /**
     * The broker that forwards an admin client's requests. Kafka draws one for each response. A cached response would
     * keep naming one that has died, so this broker names itself if it is listed.
     */
    private int controllerId(List<Node> brokers) {
        if (brokers.stream().anyMatch(broker -> broker.id() == identity.nodeId())) {
            return identity.nodeId();
        }
        return brokers.isEmpty()
                ? view.getRandomAliveBrokerId().orElse(MetadataResponse.NO_CONTROLLER_ID)
                : brokers.get(ThreadLocalRandom.current().nextInt(brokers.size()))
                        .id();
    }

    private int clusterOperations(MetadataRequest request) {
        boolean isRequested = request.version() >= 8
                && request.version() <= 10
                && request.data().includeClusterAuthorizedOperations();
        if (!isRequested) {
            return MetadataResponse.AUTHORIZED_OPERATIONS_OMITTED;
        }
        return authorization.isAllowed(context, AclOperation.DESCRIBE, ResourceType.CLUSTER, Resource.CLUSTER_NAME)
                ? authorization.allowedOperations(context, ResourceType.CLUSTER, Resource.CLUSTER_NAME)
                : 0;
    }
}
