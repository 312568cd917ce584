package io.gregor.internal.node;

/**
 * A marker service with the property {@link Role#PROPERTY}: a role's listeners take requests while it is registered.
 * The broker registers it when the served metadata first shows it unfenced. The controller registers it when the Raft
 * client runs and all required handlers are registered. It stays registered until the node stops, even if the broker is
 * fenced again.
 */
public interface RoleReady {}
