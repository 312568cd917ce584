package io.gregor.rules;

import io.gregor.api.cluster.ClusterMetadata;
import io.gregor.api.shell.CommandCall;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** The topic that a command names first. Immutable. */
public final class TopicArgument {
    private TopicArgument() {}

    /**
     * Returns the topic of the first argument. It checks the right first, as {@link CommandCall#require} does, so that
     * nobody without it learns which topics exist.
     *
     * @param needed what the user must be allowed to do with the topic
     * @throws IllegalArgumentException if there is no such topic
     */
    public static ClusterMetadata.Topic of(CommandCall call, AclOperation needed, ClusterMetadata metadata) {
        String name = call.arguments().get(0);
        call.require(needed, ResourceType.TOPIC, name);
        return metadata.topic(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        "no topic=" + name + ", topic:list shows all and topic:create makes one"));
    }
}
