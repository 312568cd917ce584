package io.gregor.handlers.groups.internal;

import io.gregor.api.Request;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.shared.request.AsyncResponses;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Serves ConsumerGroupDescribe, ShareGroupDescribe and StreamsGroupDescribe. The client needs DESCRIBE on a group and
 * on all of its topics; otherwise it receives only an error for that group. Immutable.
 *
 * @param <G> the {@code DescribedGroup} class of the API
 * @param coordinator asks the group coordinator to describe the groups with the given ids
 */
public record GroupDescription<G>(
        Authorization authorization,
        RebalanceProtocol protocol,
        Schema<G> schema,
        BiFunction<RequestContext, List<String>, CompletableFuture<List<G>>> coordinator) {
    /** Kafka's error message for a consumer or share group with a topic that the client may not describe. */
    public static final String TOPICS_DENIED =
            "The group has described topic(s) that the client is not authorized to describe.";

    /**
     * Reads and builds the messages of one API. Kafka's generated classes have no common interface for this.
     *
     * @param topics lists the topics that the description of a group reveals, possibly with duplicates
     * @param topicsDenied the error message for a group with a topic that the client may not describe
     * @param errorGroup builds a group that has only an id and an error
     */
    public record Schema<G>(
            Function<G, String> groupId,
            ToIntFunction<G> errorCode,
            ObjIntConsumer<G> setAuthorizedOperations,
            Function<G, Stream<String>> topics,
            String topicsDenied,
            BiFunction<String, ApiError, G> errorGroup,
            Function<List<G>, ApiMessage> response) {}

    /** Responds with the descriptions of the groups, or with UNSUPPORTED_VERSION if their protocol is disabled. */
    public void respond(Request request, List<String> groupIds, boolean includeAuthorizedOperations) {
        if (!protocol.isEnabled()) {
            request.respondError(Errors.UNSUPPORTED_VERSION.exception());
            return;
        }
        RequestContext context = request.context();
        List<G> results = new ArrayList<>();
        List<String> authorized = new ArrayList<>();
        for (String groupId : groupIds) {
            if (authorization.isAllowed(context, AclOperation.DESCRIBE, ResourceType.GROUP, groupId)) {
                authorized.add(groupId);
            } else {
                results.add(schema.errorGroup.apply(groupId, new ApiError(Errors.GROUP_AUTHORIZATION_FAILED, null)));
            }
        }
        AsyncResponses.sendMessage(request, coordinator.apply(context, authorized), described -> {
            if (includeAuthorizedOperations) {
                described.forEach(group -> addOperations(context, group));
            }
            results.addAll(describable(context, described));
            return schema.response.apply(results);
        });
    }

    private void addOperations(RequestContext context, G group) {
        if (schema.errorCode.applyAsInt(group) == Errors.NONE.code()) {
            schema.setAuthorizedOperations.accept(
                    group, authorization.allowedOperations(context, ResourceType.GROUP, schema.groupId.apply(group)));
        }
    }

    private List<G> describable(RequestContext context, List<G> groups) {
        Set<String> topics = groups.stream().flatMap(schema.topics).collect(Collectors.toSet());
        Set<String> allowed =
                authorization.allowed(context, AclOperation.DESCRIBE, ResourceType.TOPIC, topics, name -> name);
        return groups.stream()
                .map(group -> schema.topics.apply(group).allMatch(allowed::contains) ? group : hidden(group))
                .toList();
    }

    private G hidden(G group) {
        return schema.errorGroup.apply(
                schema.groupId.apply(group), new ApiError(Errors.TOPIC_AUTHORIZATION_FAILED, schema.topicsDenied));
    }
}
