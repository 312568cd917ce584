package io.gregor.internal.dispatch;

import org.apache.kafka.common.requests.ApiVersionsResponse;

/**
 * Builds ApiVersions responses for connections that are not yet authenticated, whose requests do not reach dispatch. A
 * service of the ApiVersions handler, with the property {@code role}. Shared: any thread.
 */
public interface ApiVersionsResponses {
    /** The response that a dispatched request of this version would get. */
    ApiVersionsResponse response(short version);
}
