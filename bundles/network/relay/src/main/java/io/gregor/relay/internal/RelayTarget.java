package io.gregor.relay.internal;

/** One listener of another broker. Immutable. */
public record RelayTarget(String listener, int brokerId) {}
