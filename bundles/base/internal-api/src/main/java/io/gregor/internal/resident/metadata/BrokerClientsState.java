package io.gregor.internal.resident.metadata;

import io.gregor.internal.node.NodeConfig;

/** The values with which this broker reaches the others. Immutable. */
public record BrokerClientsState(NodeConfig config) {}
