package io.gregor.handlers.groups.internal;

import io.gregor.internal.dispatch.Authorization;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.types.SchemaException;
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

    /**
     * Returns the topics that a member of a classic group subscribes to. A client has written these bytes, so they may be
     * anything. It reads them as the first version, because later ones only add fields, which some clients leave out.
     */
    public static List<String> of(JoinGroupRequestData join) {
        if (!ConsumerProtocol.PROTOCOL_TYPE.equals(join.protocolType())
                || join.protocols().isEmpty()) {
            return List.of();
        }
        try {
            ByteBuffer bytes =
                    ByteBuffer.wrap(join.protocols().iterator().next().metadata());
            ConsumerProtocol.deserializeVersion(bytes);
            return ConsumerProtocol.deserializeSubscription(bytes, (short) 0).topics();
        } catch (SchemaException unreadable) {
            return List.of();
        }
    }
}
