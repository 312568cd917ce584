package io.gregor.internal.transport;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a role's listeners, processors and connections. A service with the property {@code role}. Shared:
 * any thread; each call returns a snapshot.
 */
public interface TransportView {
    /** A listener. {@code cause} says why it waits, and is empty in the other states. */
    record ListenerRow(
            String name,
            String protocol,
            String host,
            int port,
            ListenerState state,
            int processors,
            int connections,
            String cause) {

        /** A listener that does not wait. */
        public ListenerRow(
                String name,
                String protocol,
                String host,
                int port,
                ListenerState state,
                int processors,
                int connections) {
            this(name, protocol, host, port, state, processors, connections, "");
        }
    }

    /** A processor. {@code thread} is its thread's name, {@code queued} the length of its response queue. */
    record ProcessorRow(int id, String listener, String thread, int connections, int queued) {}

    /**
     * A connection. {@code client} is the software's name and version. {@code muteState} is one of Kafka's five states,
     * in lower case with spaces. {@code throttledMs} is the remaining throttle time, or 0 if there is none or it is
     * unknown. {@code lastApiKey} is -1 before the first request. {@code relayedFrom} and {@code relayedTo} are ids of brokers, or -1.
     * {@code serverName} is that of the TLS greeting, and empty if it had none; null without TLS, and before the login.
     */
    record ConnectionRow(
            String id,
            String listener,
            int processor,
            String client,
            String principal,
            String muteState,
            long throttledMs,
            int lastApiKey,
            long bytesIn,
            long bytesOut,
            long ageMs,
            long idleMs,
            String clientId,
            int relayedFrom,
            int relayedTo,
            @Nullable String serverName) {}

    /** What a processor has done since it started. {@code queued} is the length of its response queue now. */
    record ProcessorTotals(
            int id,
            String listener,
            int connections,
            int queued,
            long closed,
            long requests,
            long bytesIn,
            long bytesOut,
            long busyNs) {}

    /** All listeners, in the order of the configuration. */
    List<ListenerRow> listeners();

    /** Why a listener waits, or why some of its clients cannot log in, one line for each problem. */
    default List<String> problems() {
        return List.of();
    }

    /** All processors, by id. */
    List<ProcessorRow> processors();

    /** The totals of all processors, by id. */
    default List<ProcessorTotals> totals() {
        return List.of();
    }

    /** All connections that this role serves. */
    List<ConnectionRow> connections();

    /** The connections that it passes to other brokers. They have the processor -1, and nothing that TLS hides. */
    default List<ConnectionRow> relayed() {
        return List.of();
    }

    /** The fraction of about the last minute that the processors were idle, from 0 to 1. */
    double networkIdleRatio();
}
