package io.gregor.internal.transport;

/**
 * A marker service with the property {@code role}: the listeners of the role have their security services and dispatch,
 * and the plugins are started. They open as soon as the role is ready.
 */
public interface ListenersPrepared {}
