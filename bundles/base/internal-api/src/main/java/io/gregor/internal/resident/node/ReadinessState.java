package io.gregor.internal.resident.node;

/** Whether the node has once been ready, and whether it drains. Immutable. */
public record ReadinessState(boolean hasCaughtUp, boolean isDraining) {}
