package io.gregor.dispatch.internal;

import io.gregor.dispatch.internal.thread.HandlerThreads;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;

/**
 * The role and the node that a dispatch belongs to. Immutable.
 *
 * @param role the role whose requests are dispatched
 * @param config the node's configuration
 * @param handlers the idle metric that the handler threads of all roles share
 */
public record RoleContext(Role role, NodeConfig config, HandlerThreads handlers) {
    /** Whether this is the controller of a combined node, where the broker owns Kafka's MBean names. */
    boolean isBesideBroker() {
        return role == Role.CONTROLLER && config.roles().contains(Role.BROKER);
    }
}
