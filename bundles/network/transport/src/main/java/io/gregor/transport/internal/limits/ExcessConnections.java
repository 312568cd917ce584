package io.gregor.transport.internal.limits;

import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Evicts connections while there are more than {@code max.connections}. That happens when the inter-broker listener
 * exceeds the limit or the limit is lowered. Shared: any thread. It scans all connections, but only when there is an
 * excess.
 *
 * <p>It picks connections that are already closing first, then the least recently used, and those with a request in
 * flight last. It never picks a connection of the inter-broker listener.
 */
public final class ExcessConnections {
    private final ConnectionQuotas quotas;
    private final Supplier<Stream<? extends Candidate>> connections;

    /** A connection that may be closed. Shared: any thread. */
    public interface Candidate {
        /** Whether it came in by the inter-broker listener. */
        boolean isProtected();

        /** Whether it is about to be closed for whatever reason. */
        boolean isEnding();

        /** Whether its client waits for a response. */
        boolean isResponsePending();

        /** When bytes were last read or written. */
        long lastActiveNs();

        /** Orders the connection closed; false if it is already closed or evicted. */
        boolean evict();
    }

    public ExcessConnections(ConnectionQuotas quotas, Supplier<Stream<? extends Candidate>> connections) {
        this.quotas = quotas;
        this.connections = connections;
    }

    /** A snapshot of a connection for sorting; the lowest is evicted first. Immutable. */
    private record Ranked(Candidate connection, int rank, long lastActiveNs) {
        static final Comparator<Ranked> ORDER =
                Comparator.comparingInt(Ranked::rank).thenComparingLong(Ranked::lastActiveNs);

        static Ranked of(Candidate connection) {
            int rank = connection.isEnding() ? 0 : connection.isResponsePending() ? 2 : 1;
            return new Ranked(connection, rank, connection.lastActiveNs());
        }
    }

    /** Evicts as many connections as exceed the limit. */
    public void closeIfOver() {
        if (!quotas.isOver()) {
            return;
        }
        List<Ranked> inOrder = connections
                .get()
                .filter(connection -> !connection.isProtected())
                .map(Ranked::of)
                .sorted(Ranked.ORDER)
                .toList();
        Iterator<Ranked> next = inOrder.iterator();
        while (next.hasNext() && quotas.reserveEviction()) {
            boolean found = false;
            while (!found && next.hasNext()) {
                found = next.next().connection().evict();
            }
            if (!found) {
                quotas.cancelEviction();
            }
        }
    }
}
