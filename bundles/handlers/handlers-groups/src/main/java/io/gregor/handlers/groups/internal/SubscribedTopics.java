package io.gregor.handlers.groups.internal;

import io.gregor.internal.dispatch.Authorization;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** The rule of all three heartbeats: a member names only topics that it may describe. Immutable. */
public final class SubscribedTopics {
    private SubscribedTopics() {}

    /** {@code topics} is null if the heartbeat does not change the subscription. */
    public static boolean areAllowed(Authorization authorization, RequestContext who, @Nullable List<String> topics) {
        if (topics == null || topics.isEmpty()) {
            return true;
        }
        Set<String> subscribed = Set.copyOf(topics);
        return authorization
                .allowed(who, AclOperation.DESCRIBE, ResourceType.TOPIC, subscribed, name -> name)
                .containsAll(subscribed);
    }
}
