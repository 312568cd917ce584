package io.gregor.shell.internal.listener;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.transport.ListenerState;
import io.gregor.internal.transport.TransportView;
import io.gregor.shared.keys.ListenerKey;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.shared.listener.ListenerLists;
import io.gregor.shared.listener.Waiting;
import io.gregor.shell.internal.config.ListenerKeys;
import io.gregor.shell.internal.output.Address;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.network.SocketServerConfigs;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of one broker. The names of the components are the protocol between nodes. Immutable.
 *
 * @param ownListeners the names of those that it would have without the cluster's
 * @param ownKeys the settings of listeners for which it has a stored value of its own
 * @param problems why a stored listener is not in effect, or not wholly, by its name
 */
public record BrokerReport(
        List<Listener> listeners, List<String> ownListeners, List<String> ownKeys, Map<String, String> problems) {

    static final String DRAINING = ListenerState.DRAINING.text();

    /**
     * One listener.
     *
     * @param source {@code cluster}, {@code node}, {@code list} or {@code file}
     * @param overridden the settings of the cluster's listener for which the broker has a value of its own
     */
    public record Listener(
            String name,
            String protocol,
            @Nullable String authenticator,
            String host,
            int port,
            String advertised,
            String state,
            int processors,
            int connections,
            String source,
            List<String> overridden) {}

    static BrokerReport of(TransportView transport, LiveConfig live, ListenerLayout layout) {
        List<TransportView.ListenerRow> rows = transport.listeners();
        Map<String, String> problems = new TreeMap<>();
        layout.problems().forEach((key, problem) -> problems.put(ListenerLayoutKeys.listener(key), problem));
        rows.stream()
                .filter(row -> row.state() == ListenerState.WAITING)
                .forEach(row -> problems.put(row.name(), Waiting.problem(row.name(), row.cause())));
        Set<String> behind = layout.lists().differing(ListenerLists.of(live.current()));
        for (String key : live.failedKeys()) {
            String problem =
                    "key=" + key + " is not applied: " + live.notApplied().get(key);
            Stream.concat(layout.lists().names().stream(), behind.stream())
                    .filter(name -> ListenerLayoutKeys.LISTS.contains(key)
                            ? behind.contains(name)
                            : key.startsWith(prefix(name)))
                    .forEach(name -> problems.putIfAbsent(name, problem));
        }
        return new BrokerReport(
                rows.stream().map(row -> listener(row, live.current(), layout)).toList(),
                layout.beneathCluster().names(),
                layout.own().keySet().stream()
                        .filter(key -> ListenerKey.of(key).isPresent())
                        .toList(),
                problems);
    }

    private static Listener listener(TransportView.ListenerRow row, NodeConfig now, ListenerLayout layout) {
        String prefix = prefix(row.name());
        return new Listener(
                row.name(),
                row.protocol(),
                ListenerKeys.authenticator(now, prefix).orElse(null),
                row.host(),
                row.port(),
                now.advertisedListeners(Role.BROKER).stream()
                        .filter(one -> one.listener().equals(row.name()))
                        .map(one -> new Address(one.host(), one.port() == 0 ? row.port() : one.port()).toString())
                        .findFirst()
                        .orElse(""),
                row.state().text(),
                row.processors(),
                row.connections(),
                layout.source(row.name()).name().toLowerCase(Locale.ROOT),
                layout.own().keySet().stream()
                        .filter(key -> key.startsWith(prefix) && departsFromCluster(key, row.name(), layout))
                        .toList());
    }

    /** Whether an own value sets the broker apart from the cluster's listener. Processors are compared by their number. */
    private static boolean departsFromCluster(String key, String name, ListenerLayout layout) {
        return layout.clusterSettings().containsKey(key)
                || (layout.source(name) == ListenerLayout.Source.CLUSTER
                        && !key.endsWith(SocketServerConfigs.NUM_NETWORK_THREADS_CONFIG));
    }

    private static String prefix(String name) {
        return new ListenerName(name).configPrefix();
    }

    /** Returns the listener of this name, unless it is removed and only drains. */
    Optional<Listener> listener(String name) {
        return listeners.stream()
                .filter(one -> one.name().equals(name) && !one.state().equals(DRAINING))
                .findFirst();
    }
}
