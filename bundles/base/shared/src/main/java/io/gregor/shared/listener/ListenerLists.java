package io.gregor.shared.listener;

import static org.apache.kafka.network.SocketServerConfigs.ADVERTISED_LISTENERS_CONFIG;
import static org.apache.kafka.network.SocketServerConfigs.LISTENERS_CONFIG;
import static org.apache.kafka.network.SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG;

import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.ListenerLayoutKeys;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.raft.KRaftConfigs;
import org.apache.kafka.server.config.AbstractKafkaConfig;

/**
 * Kafka's three lists of listeners, read and changed by the name of a listener. It reads any text, because a stored list
 * that is not valid must still be open to repair. Immutable.
 */
public final class ListenerLists {

    private static final String CONTROLLERS = KRaftConfigs.CONTROLLER_LISTENER_NAMES_CONFIG;
    private static final String PROTOCOLS = LISTENER_SECURITY_PROTOCOL_MAP_CONFIG;
    private static final String PLAINTEXT = SecurityProtocol.PLAINTEXT.name;

    /** The entries of each list, by listener. {@code advertised.listeners} is absent while it is not set. */
    private final Map<String, Map<String, String>> lists;

    private final List<String> controllers;

    private ListenerLists(Map<String, Map<String, String>> lists, List<String> controllers) {
        this.lists = lists;
        this.controllers = controllers;
    }

    /** Returns the lists of a configuration, with their references resolved. */
    public static ListenerLists of(NodeConfig config) {
        AbstractKafkaConfig values = config.values();
        Map<String, Map<String, String>> lists = new HashMap<>();
        for (String key : List.of(LISTENERS_CONFIG, ADVERTISED_LISTENERS_CONFIG)) {
            Optional.ofNullable(values.getList(key))
                    .ifPresent(list -> lists.put(key, parse(key, String.join(",", list))));
        }
        Map<String, String> protocols = new TreeMap<>();
        values.effectiveListenerSecurityProtocolMap()
                .forEach((name, protocol) -> protocols.put(name.value(), protocol.name));
        lists.put(PROTOCOLS, protocols);
        return new ListenerLists(lists, values.controllerListenerNames());
    }

    /** Returns the lists among these values. One that is not there is empty. */
    public static ListenerLists of(Map<String, String> values) {
        return new ListenerLists(Map.of(LISTENERS_CONFIG, Map.of(), PROTOCOLS, Map.of()), List.of()).under(values);
    }

    /** Returns a copy in which the whole lists among these values replace its own. */
    public ListenerLists under(Map<String, String> values) {
        Map<String, Map<String, String>> next = new HashMap<>(lists);
        for (String key : ListenerLayoutKeys.LISTS) {
            Optional.ofNullable(values.get(key)).ifPresent(text -> next.put(key, parse(key, text)));
        }
        String names = values.get(CONTROLLERS);
        return new ListenerLists(next, names == null ? controllers : elements(names));
    }

    /** The names of the listeners, in the order of {@code listeners}. */
    public List<String> names() {
        return List.copyOf(entries(LISTENERS_CONFIG).keySet());
    }

    /** The names in {@code controller.listener.names}. */
    public List<String> controllers() {
        return controllers;
    }

    /** The names in the protocol map, which may have no listener. */
    public Set<String> namesWithProtocol() {
        return Set.copyOf(entries(PROTOCOLS).keySet());
    }

    /** Returns the protocol of a name, which the map may have without a listener. */
    public Optional<String> protocol(String name) {
        return Optional.ofNullable(entries(PROTOCOLS).get(name));
    }

    /** Returns a listener. Its protocol is empty if the map lacks it. */
    public Optional<ListenerEntry> entry(String name) {
        return Optional.ofNullable(entries(LISTENERS_CONFIG).get(name))
                .map(address -> new ListenerEntry(
                        protocol(name).orElse(""),
                        address,
                        entries(ADVERTISED_LISTENERS_CONFIG).getOrDefault(name, "")));
    }

    /** Returns a copy with this listener, or without one of that name. */
    public ListenerLists with(String name, Optional<ListenerEntry> entry) {
        ListenerLists next = with(LISTENERS_CONFIG, name, entry.map(ListenerEntry::address))
                .with(PROTOCOLS, name, entry.map(ListenerEntry::protocol).or(() -> protocol(name)));
        return next.with(
                ADVERTISED_LISTENERS_CONFIG,
                name,
                entry.map(ListenerEntry::advertised).filter(text -> !text.isEmpty()));
    }

    /** Returns a copy in which a name has this protocol. The name needs no listener. */
    public ListenerLists withProtocol(String name, String protocol) {
        return with(PROTOCOLS, name, Optional.of(protocol));
    }

    /** Changes one list. An unset {@code advertised.listeners} stays so if its default has that entry. */
    private ListenerLists with(String key, String name, Optional<String> value) {
        Map<String, String> entries = new LinkedHashMap<>(entries(key));
        entries.compute(name, (same, old) -> value.orElse(null));
        if (entries.equals(entries(key))) {
            return this;
        }
        Map<String, Map<String, String>> next = new HashMap<>(lists);
        next.put(key, entries);
        return new ListenerLists(next, controllers);
    }

    /** Returns a copy in which one list has the other lists' entry for a listener. */
    ListenerLists withEntryFrom(ListenerLists other, String key, String name) {
        return with(key, name, Optional.ofNullable(other.entries(key).get(name)));
    }

    /** Returns the names whose listeners are not the same in the other lists. */
    public Set<String> differing(ListenerLists other) {
        Set<String> names = new TreeSet<>(names());
        names.addAll(other.names());
        names.removeIf(name -> entry(name).equals(other.entry(name)));
        return names;
    }

    /** Returns another listener that has the port of this one. */
    Optional<String> otherOnPortOf(String name) {
        return entry(name)
                .flatMap(own -> names().stream()
                        .filter(other -> !other.equals(name)
                                && entry(other).filter(own::sharesPortWith).isPresent())
                        .findFirst());
    }

    /** Whether one list has the same entries as in the other lists, in any order, or is set in neither. */
    boolean isSame(String key, ListenerLists other) {
        return Objects.equals(lists.get(key), other.lists.get(key));
    }

    /** Whether a listener has TLS or SASL. Kafka's default map then has no entry for the controllers' listeners. */
    boolean isSecured() {
        return names().stream()
                .anyMatch(name -> !protocol(name).orElse(PLAINTEXT).equals(PLAINTEXT));
    }

    /** Returns the value of one of the three keys. */
    public String text(String key) {
        Map<String, String> entries = key.equals(PROTOCOLS) ? new TreeMap<>(entries(key)) : entries(key);
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + separator(key) + entry.getValue())
                .collect(Collectors.joining(","));
    }

    /** Returns the entries of a list. Without {@code advertised.listeners}, a broker advertises what it binds. */
    private Map<String, String> entries(String key) {
        Map<String, String> entries = lists.get(key);
        if (entries == null) {
            entries = new LinkedHashMap<>(lists.getOrDefault(LISTENERS_CONFIG, Map.of()));
            controllers.forEach(entries::remove);
        }
        return entries;
    }

    private static Map<String, String> parse(String key, String text) {
        Map<String, String> entries = new LinkedHashMap<>();
        for (String element : elements(text)) {
            String[] parts = element.split(separator(key), 2);
            String value = parts.length < 2 ? "" : parts[1].strip();
            entries.put(
                    parts[0].strip().toUpperCase(Locale.ROOT),
                    key.equals(PROTOCOLS) ? value.toUpperCase(Locale.ROOT) : value);
        }
        return entries;
    }

    private static List<String> elements(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }

    private static String separator(String key) {
        return key.equals(PROTOCOLS) ? ":" : "://";
    }
}
