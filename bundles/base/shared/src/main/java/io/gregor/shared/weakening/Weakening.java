package io.gregor.shared.weakening;

import static org.apache.kafka.common.config.TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG;
import static org.apache.kafka.common.config.internals.BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG;
import static org.apache.kafka.coordinator.group.GroupCoordinatorConfig.OFFSETS_RETENTION_MINUTES_CONFIG;
import static org.apache.kafka.coordinator.group.GroupCoordinatorConfig.OFFSETS_RETENTION_MINUTES_DEFAULT;
import static org.apache.kafka.network.SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG;
import static org.apache.kafka.server.config.ServerConfigs.DELETE_TOPIC_ENABLE_CONFIG;

import io.gregor.shared.keys.ListenerKey;
import io.gregor.shared.listener.ListenerEntry;
import io.gregor.shared.listener.ListenerLists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.apache.kafka.common.network.ListenerName;
import org.jspecify.annotations.Nullable;

/**
 * Says which protections a topic or a node has with one set of settings, and lacks with another. Each sentence is a loss,
 * which the user of a command must confirm. Immutable.
 */
public final class Weakening {
    /** The keys whose inherited values matter. */
    private static final List<String> KEYS = List.of(
            MIN_IN_SYNC_REPLICAS_CONFIG,
            UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG,
            OFFSETS_RETENTION_MINUTES_CONFIG,
            SSL_CLIENT_AUTH_CONFIG,
            LISTENER_SECURITY_PROTOCOL_MAP_CONFIG);

    private static final String TLS = "SSL";
    private static final List<String> LAYERS = List.of(TLS, "SASL");

    private Weakening() {}

    /**
     * Judges a change of stored values.
     *
     * @param changed null deletes a key
     * @param inherited the value that applies to a key without a stored one
     */
    public static List<String> ofChange(
            Map<String, String> stored,
            Map<String, @Nullable String> changed,
            Function<String, @Nullable Object> inherited) {
        Map<String, String> before = new HashMap<>(stored);
        Map<String, String> after = new HashMap<>(stored);
        changed.forEach((key, value) -> after.compute(key, (same, previous) -> value));
        for (String key : KEYS) {
            Optional.ofNullable(inherited.apply(key)).map(String::valueOf).ifPresent(value -> {
                before.putIfAbsent(key, value);
                after.putIfAbsent(key, value);
            });
        }
        return between(before, after);
    }

    /**
     * Compares the values in effect, in Kafka's keys. Without {@code listeners}, each name in the protocol map counts as a
     * listener. The sentences quote values, so pass none that a config provider has supplied.
     */
    public static List<String> between(Map<String, String> before, Map<String, String> after) {
        List<String> lifted = new ArrayList<>();
        fall(before, after, MIN_IN_SYNC_REPLICAS_CONFIG, 1)
                .ifPresent(fall -> lifted.add(fall + ", so fewer replicas confirm a record"));
        if (is(after.get(UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG), "true")
                && !is(before.get(UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG), "true")) {
            lifted.add(UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG + "=true lets a replica lead that lacks records");
        }
        if (is(before.get(DELETE_TOPIC_ENABLE_CONFIG), "false")
                && !is(after.get(DELETE_TOPIC_ENABLE_CONFIG), "false")) {
            lifted.add(DELETE_TOPIC_ENABLE_CONFIG + " no longer keeps clients from deleting topics");
        }
        fall(before, after, OFFSETS_RETENTION_MINUTES_CONFIG, OFFSETS_RETENTION_MINUTES_DEFAULT)
                .ifPresent(fall ->
                        lifted.add(fall + ", so the groups that have been empty for longer lose their offsets"));
        lifted.addAll(ofListeners(before, after));
        return lifted;
    }

    /** A value that is no number is refused by others. */
    private static Optional<String> fall(
            Map<String, String> before, Map<String, String> after, String key, int ofDefault) {
        String from = before.getOrDefault(key, String.valueOf(ofDefault)).strip();
        String to = after.getOrDefault(key, String.valueOf(ofDefault)).strip();
        return (from + " " + to).matches("\\d{1,10} \\d{1,10}") && Long.parseLong(to) < Long.parseLong(from)
                ? Optional.of(key + " falls from " + from + " to " + to)
                : Optional.empty();
    }

    /** As {@link #between}, but only for what the listeners demand of their clients. */
    public static List<String> ofListeners(Map<String, String> before, Map<String, String> after) {
        return ofListeners(new Listeners(before), new Listeners(after));
    }

    /** Says so if the clients of a listener need TLS or SASL with the first protocol, and not with the second. */
    public static Optional<String> ofProtocol(String listener, String before, String after) {
        String next = after.strip().toUpperCase(Locale.ROOT);
        return LAYERS.stream().anyMatch(layer -> before.contains(layer) && !next.contains(layer))
                ? Optional.of("listener=" + listener + " no longer demands " + before)
                : Optional.empty();
    }

    /** Whether a listener lets every client in, so that no other can be weaker. */
    public static boolean isOpen(ListenerEntry listener) {
        return LAYERS.stream().noneMatch(listener.protocol()::contains);
    }

    private static List<String> ofListeners(Listeners before, Listeners after) {
        Set<String> lifted = new TreeSet<>();
        for (String name : before.names()) {
            for (String successor : after.successorsOf(name, before)) {
                String protocol = before.protocol(name);
                ofProtocol(name, protocol, after.lists().protocol(successor).orElse(protocol))
                        .or(() -> Optional.of("listener=" + name + " no longer demands a certificate of clients")
                                .filter(any -> before.demandsCertificate(name) && !after.demandsCertificate(successor)))
                        .ifPresent(lifted::add);
            }
        }
        // The default also holds for the listeners of other nodes, and for later ones.
        if (lifted.isEmpty() && before.requires(SSL_CLIENT_AUTH_CONFIG) && !after.requires(SSL_CLIENT_AUTH_CONFIG)) {
            lifted.add(SSL_CLIENT_AUTH_CONFIG + " no longer demands a certificate of clients");
        }
        return List.copyOf(lifted);
    }

    private static boolean is(@Nullable String value, String word) {
        return value != null && value.strip().equalsIgnoreCase(word);
    }

    /** What one set of settings says about listeners. */
    private record Listeners(Map<String, String> settings, ListenerLists lists) {
        Listeners(Map<String, String> settings) {
            this(settings, ListenerLists.of(settings));
        }

        Set<String> names() {
            if (!lists.names().isEmpty()) {
                return new TreeSet<>(lists.names());
            }
            Set<String> names = new TreeSet<>(lists.namesWithProtocol());
            settings.keySet()
                    .forEach(key -> ListenerKey.of(key)
                            .ifPresent(own -> names.add(own.listener().value())));
            return names;
        }

        String protocol(String name) {
            return lists.protocol(name).orElse("");
        }

        /** The listeners that get the clients of an earlier one, because they have its name or its port. */
        List<String> successorsOf(String name, Listeners earlier) {
            if (lists.names().isEmpty()) {
                return List.of(name);
            }
            Optional<String> port = earlier.port(name).filter(number -> !number.equals("0"));
            return lists.names().stream()
                    .filter(one -> one.equals(name)
                            || (port.isPresent()
                                    && port.equals(port(one))
                                    && !earlier.port(one).equals(port)))
                    .toList();
        }

        private Optional<String> port(String name) {
            return lists.entry(name).map(entry -> ListenerEntry.port(entry.address()));
        }

        /** As in Kafka, SASL_SSL does not inherit the node's value. A listener of unknown protocol may have TLS. */
        boolean demandsCertificate(String name) {
            String own = new ListenerName(name).configPrefix() + SSL_CLIENT_AUTH_CONFIG;
            String protocol = lists.protocol(name).orElse(TLS);
            return protocol.contains(TLS)
                    && requires(settings.containsKey(own) || !protocol.equals(TLS) ? own : SSL_CLIENT_AUTH_CONFIG);
        }

        boolean requires(String key) {
            return is(settings.get(key), "required");
        }
    }
}
