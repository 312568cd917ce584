package io.gregor.dispatch.internal.request;

/** Receives each completed request for the metrics and the request log. Shared: any thread. */
public interface CompletedRequests {
    /**
     * Called once for each request, after its response, if any, is written. Runs on a processor thread, or on the
     * thread that finds the connection closed.
     */
    void add(DispatchedRequest request);
}
