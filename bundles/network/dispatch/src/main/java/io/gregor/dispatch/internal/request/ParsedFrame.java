package io.gregor.dispatch.internal.request;

import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * The result of parsing a frame. Immutable.
 *
 * @param context the header, principal and connection of the request
 * @param body the parsed body; null for a new API key
 * @param bodyStart where the body begins in the frame
 * @param bodySize the size of the body in bytes
 */
public record ParsedFrame(RequestContext context, @Nullable AbstractRequest body, int bodyStart, int bodySize) {}
