package io.gregor.internal.resident.quotas;

import org.apache.kafka.image.ClientQuotasImage;

/**
 * What {@code quotas} leaves for one role: the limits in force. The windows with the rates of the clients are sensors of
 * the node's {@code Metrics}, where the successor finds them. Immutable.
 */
public record ClientQuotaLimits(ClientQuotasImage image) {}
