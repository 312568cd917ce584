package io.gregor.internal.dispatch;

import java.util.List;

/**
 * The current state of a filter in one role. Immutable.
 *
 * @param name its component name, or its service id
 * @param bundle name and version of the bundle it comes from
 * @param keys the API keys that it sees
 * @param ranking its order: the highest one is next to the client
 * @param listeners the listeners that it sees; empty means all
 * @param principals the principals that it sees; empty means all
 * @param fails {@code open} or {@code closed}: whether requests pass or are refused while it is out
 * @param state whether it is used
 * @param reason why it is not in service, or its trial share; else empty
 * @param calls how often it was called
 * @param faults how many calls threw, exceeded the budget or were abandoned
 * @param meanNs the mean time of a call, in nanoseconds
 * @param allocatedBytes what all calls allocated
 */
public record FilterRow(
        String name,
        String bundle,
        List<Integer> keys,
        int ranking,
        List<String> listeners,
        List<String> principals,
        String fails,
        State state,
        String reason,
        long calls,
        long faults,
        long meanNs,
        long allocatedBytes,
        Delays delays) {

    /**
     * How a filter delays requests. Immutable.
     *
     * @param waits how often it has suspended a call
     * @param waitNs how long all these waits took
     * @param recent the calls and waits of about the last minute that took {@link #NOTICED_MS} or more
     * @param recentNs how long those took together
     */
    public record Delays(long waits, long waitNs, long recent, long recentNs) {
        /** Clients notice a delay of this length. */
        public static final long NOTICED_MS = 10;

        public static final Delays NONE = new Delays(0, 0, 0, 0);
    }
    /** Whether a filter is used. */
    public enum State {
        /** It sees requests. */
        IN,
        /** Its circuit breaker has tripped, or its properties are invalid. */
        OUT,
        /** Its bundle is staged, replaced or removed. */
        ASIDE
    }
}
