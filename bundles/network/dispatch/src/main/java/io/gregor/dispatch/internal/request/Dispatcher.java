package io.gregor.dispatch.internal.request;

import io.gregor.internal.dispatch.RecordFilters;
import org.apache.kafka.image.MetadataImage;
import org.jspecify.annotations.Nullable;

/** What a request needs from the role that dispatches it. Shared: any thread. */
public interface Dispatcher {
    /** Runs the request's filters and then its handler, unless a filter responds. Never throws. */
    void serve(DispatchedRequest request);

    /** Calls the handler of a request that has passed its filters. Never throws. */
    void handle(DispatchedRequest request);

    /** See {@link RecordFilters.Source}. */
    @Nullable
    RecordFilters recordFilters(DispatchedRequest request, MetadataImage image);

    /** See {@link RecordFilters.Source}. */
    void afterBackoff(long pauseMs, CallbackRequest callback);

    /** See {@link RecordFilters.Source}. */
    int reserveHeap(DispatchedRequest request, String topic, int wantedBytes);

    /** Queues a callback for a handler thread. Abandons it if the request channel is closed. */
    void later(CallbackRequest callback);

    /** Passes a completed request to the metrics and the request log. */
    void completed(DispatchedRequest request);

    /** Records requests against the role's request quota. */
    QuotaMeter meter();

    /** The clock of {@link RequestTimes}. */
    long nowNs();
}
