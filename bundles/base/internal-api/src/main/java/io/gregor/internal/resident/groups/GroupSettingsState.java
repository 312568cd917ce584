package io.gregor.internal.resident.groups;

import io.gregor.engine.coordinator.LiveValues;
import io.gregor.internal.node.NodeConfig;

/**
 * The settings that the group and share coordinators read on each use. Immutable; {@code values} is not.
 *
 * @param config what {@code values} has now
 */
public record GroupSettingsState(LiveValues values, NodeConfig config) {}
