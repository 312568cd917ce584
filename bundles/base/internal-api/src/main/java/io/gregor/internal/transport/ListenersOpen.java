package io.gregor.internal.transport;

/**
 * A marker service with the property {@code role}: all listeners of the role accept connections and take requests. Until
 * it is registered, their ports may refuse connections.
 */
public interface ListenersOpen {}
