package io.gregor.dispatch.internal.handler;

import io.gregor.dispatch.internal.filter.TrialConnectionSelector;
import io.gregor.dispatch.internal.request.DispatchedRequest;
import io.gregor.dispatch.internal.request.PassedRequest;
import java.util.List;

/**
 * A handler that serves an API key for a share of the connections. Immutable.
 *
 * @param handler the handler on trial
 * @param sharePercent the percentage of connections that it serves
 * @param minVersion the oldest version that it serves
 * @param maxVersion the newest version that it serves
 * @param chain the handlers for the connections of the trial, first to last
 */
public record TrialHandler(
        BoundHandler handler, int sharePercent, short minVersion, short maxVersion, List<BoundHandler> chain) {
    /** Whether the request's version and connection belong to the trial, and it has not failed there. */
    boolean takes(DispatchedRequest request) {
        short version = request.apiVersion();
        return version >= minVersion
                && version <= maxVersion
                && !hasFailed(request)
                && TrialConnectionSelector.has(request.context().connectionId, sharePercent);
    }

    private static boolean hasFailed(DispatchedRequest request) {
        return request.response().failedTrial() != null
                || (request instanceof PassedRequest passed && hasFailed(passed.wrapper()));
    }
}
