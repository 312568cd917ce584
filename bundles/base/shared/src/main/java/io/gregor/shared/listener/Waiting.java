package io.gregor.shared.listener;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gregor.internal.transport.TransportView;
import io.gregor.internal.transport.TransportView.ListenerRow;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The state of a listener that accepts no client, because it cannot open with its stored settings. Immutable. */
public final class Waiting {

    /** The state in a {@link ListenerRow}. */
    public static final String STATE = "waiting";

    /**
     * The key of a listener by which the node tells the transport that one of its stored values is not applied. The
     * node adds it to the transport's configuration only, and never stores it.
     */
    public static final String MARK = "gregor.waiting.cause";

    private Waiting() {}

    /** Returns the value of {@link #MARK}. It is encoded, because a cause may quote a variable that must not be resolved. */
    public static String mark(String cause) {
        return URLEncoder.encode(cause, UTF_8);
    }

    /** Returns the cause in a listener's settings, whose keys have no prefix; empty without a {@link #MARK}. */
    public static Optional<String> markIn(Map<String, ?> settings) {
        return Optional.ofNullable(settings.get(MARK)).map(value -> URLDecoder.decode(value.toString(), UTF_8));
    }

    /** Returns the line for {@link TransportView#problems}. */
    public static String problem(String listener, String cause) {
        return "listener=" + listener + " is waiting: " + cause;
    }

    /** Returns the names of the waiting listeners. */
    public static List<String> names(TransportView transport) {
        return transport.listeners().stream()
                .filter(row -> row.state().equals(STATE))
                .map(ListenerRow::name)
                .toList();
    }

    /** Returns a line for each waiting listener, with its cause. */
    public static List<String> problems(TransportView transport) {
        List<String> beginnings =
                names(transport).stream().map(name -> problem(name, "")).toList();
        return transport.problems().stream()
                .filter(line -> beginnings.stream().anyMatch(line::startsWith))
                .toList();
    }
}
