package io.gregor.api.security;

import java.util.Map;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * Describes the listener for which a channel layer or an authenticator is created. Immutable.
 *
 * @param listener the listener's name
 * @param protocol the protocol under which the listener is registered with the cluster
 * @param settings the node's settings, overridden by those under {@code listener.name.<listener>.} with that prefix
 *     removed
 */
public record ListenerSecurity(ListenerName listener, SecurityProtocol protocol, Map<String, Object> settings) {}
