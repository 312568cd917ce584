package io.gregor.shared.listener;

import io.gregor.internal.transport.ListenerState;
import io.gregor.internal.transport.TransportView;
import io.gregor.internal.transport.TransportView.ListenerRow;
import java.util.List;

/** The state of a listener that accepts no client, because it cannot open with its settings. Immutable. */
public final class Waiting {

    private Waiting() {}

    /** Returns the line for {@link TransportView#problems}. */
    public static String problem(String listener, String cause) {
        return "listener=" + listener + " is waiting: " + cause;
    }

    /** Returns the names of the waiting listeners. */
    public static List<String> names(TransportView transport) {
        return transport.listeners().stream()
                .filter(row -> row.state() == ListenerState.WAITING)
                .map(ListenerRow::name)
                .toList();
    }

    /** Returns a line for each waiting listener, with its cause. */
    public static List<String> problems(TransportView transport) {
        return transport.listeners().stream()
                .filter(row -> row.state() == ListenerState.WAITING)
                .map(row -> problem(row.name(), row.cause()))
                .toList();
    }
}
