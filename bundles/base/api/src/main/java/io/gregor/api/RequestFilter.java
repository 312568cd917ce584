package io.gregor.api;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Intercepts requests before their handler, and responses before they are sent. Register a filter as an OSGi service
 * with the properties of {@link FiltersApis}.
 *
 * <p>A request passes the filters in descending order of {@code service.ranking}, and its response passes them in
 * reverse. The filter with the highest ranking is therefore closest to the client. All of them run before
 * authorization; a {@link io.gregor.api.records.RecordFilter} runs after it.
 *
 * <p>Request handler threads call both methods, concurrently for different requests. A call may block within its
 * budget, but should {@linkplain Suspendable#suspend suspend} instead. Network threads also call a
 * {@linkplain FiltersApis#filter_brief brief} filter, which must not block.
 * A call that throws, is too slow or allocates too much is a fault, and too many faults disable the filter.
 * {@link FiltersApis#filter_fails} declares what then happens to requests. The node contains these faults, but it is
 * not a sandbox: the filter runs in the node's process.
 */
@ConsumerType
public interface RequestFilter {
    /**
     * Inspects a request, and may change it, respond to it or refuse it. If the filter does nothing, the request
     * passes. If it responds or refuses, later filters and the handler are skipped, and this filter is the first to see
     * the response.
     *
     * @param request the request, valid during the call
     */
    default void filterRequest(FilteredRequest request) {}

    /**
     * Inspects the response to a request that this filter has seen, including the changes of earlier filters. If the
     * filter does nothing, the response passes. Not called if the request completes without a response (acks=0) or by
     * closing the connection.
     *
     * <p>A filter that does not override this method adds no cost to responses.
     *
     * @param response the response, valid during the call
     */
    default void filterResponse(FilteredResponse response) {}
}
