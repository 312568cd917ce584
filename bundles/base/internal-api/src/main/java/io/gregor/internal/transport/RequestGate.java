package io.gregor.internal.transport;

import java.time.Duration;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Lets requests wait while the bundles behind the transport are replaced. A request that waits stays in its connection,
 * unparsed. New connections and their handshakes go on. A service of transport with the property {@code role}. Shared:
 * any thread.
 */
public interface RequestGate {
    /**
     * The correlation id of the ApiVersions request with which the node tries itself. The gate takes it for the request's
     * API key, so that it alone can go to a new dispatch, and be closed if that does not answer.
     */
    int TRIAL = Integer.MIN_VALUE;

    /**
     * The correlation id of a plugin's Produce. Requests in flight may wait for it, so the gate holds it as late as
     * WriteTxnMarkers. A client that uses it gains only that moment.
     */
    int PLUGIN_APPEND = TRIAL + 1;

    /**
     * Holds every further request with one of these API keys, and no others, until the next call or {@link #open}.
     * Blocks until no network thread lets one through any more: one turn of each, and a second at most.
     */
    void hold(IntPredicate apiKeys);

    /**
     * Passes further requests to the dispatch that serves now until {@link #open}, even if its service is unregistered.
     * Only the {@link #TRIAL} goes to its successor.
     */
    void keepDispatch();

    /** Those of these API keys of which a request has been in flight for longer than this. */
    Set<Short> slow(IntPredicate apiKeys, Duration age);

    /** Completes the requests in flight with these API keys early, if they support that. Returns their keys. */
    Set<Short> completeEarly(IntPredicate apiKeys);

    /** Closes the connections whose request in flight has one of these API keys, so that their clients try again. */
    void closeUnanswered(IntPredicate apiKeys);

    /** Lets all requests through again, to the dispatch that is registered. Blocks like {@link #hold}. */
    void open();
}
