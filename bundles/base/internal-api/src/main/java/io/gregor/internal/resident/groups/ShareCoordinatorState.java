package io.gregor.internal.resident.groups;

import org.apache.kafka.coordinator.share.ShareCoordinatorService;
import org.apache.kafka.image.MetadataImage;

/**
 * The share coordinator (KIP-932). Immutable; its parts are not.
 *
 * @param image the last metadata that it has received
 */
public record ShareCoordinatorState(RunningCoordinator<ShareCoordinatorService> running, MetadataImage image) {}
