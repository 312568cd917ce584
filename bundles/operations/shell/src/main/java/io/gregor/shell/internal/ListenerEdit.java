package io.gregor.shell.internal;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.shared.spelling.EditDistance;
import io.gregor.shell.internal.listener.ListenerKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.network.SocketServerConfigs;
import org.apache.kafka.raft.KRaftConfigs;

/**
 * Turns an operator's edit of one listener into new values of {@code listeners}, {@code advertised.listeners},
 * {@code listener.security.protocol.map} and the listener's own keys. Starts from the stored lists, even if
 * they are not in effect, so that it drops no listener. Owned by the thread that runs the command.
 */
public final class ListenerEdit {
    private static final Pattern NAME = Pattern.compile("[A-Z0-9_-]+");
    private static final int FARTHEST = 2;
    private static final String PROTOCOLS = SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG;
    private static final String CONTROLLERS = KRaftConfigs.CONTROLLER_LISTENER_NAMES_CONFIG;

    private final CurrentSettings current;
    private ListenerSettings now;
    private final String name;
    private final ConfigEdit edit;

    /**
     * Starts an empty edit.
     *
     * @throws IllegalArgumentException if no listener can have this name
     */
    public ListenerEdit(CurrentSettings current, String name) {
        this.current = current;
        Map<String, String> unapplied = unappliedLists(current);
        this.now = ListenerSettings.of(current.now()).withLists(unapplied);
        this.name = name.toUpperCase(Locale.ROOT);
        this.edit = new ConfigEdit(current, Scope.NODE);
        unapplied.forEach(edit::set); // the node validates a change against the values in effect
        if (!NAME.matcher(this.name).matches()) {
            throw new IllegalArgumentException(
                    "listener=" + name + " must be a name of letters, digits, _ and -, for example EXTERNAL");
        }
    }

    /** Returns the stored lists that are not in effect. */
    private static Map<String, String> unappliedLists(CurrentSettings current) {
        Map<String, Object> inEffect = current.now().values().originals();
        Map<String, String> lists = new TreeMap<>(current.ofNode());
        lists.keySet()
                .retainAll(Set.of(
                        SocketServerConfigs.LISTENERS_CONFIG,
                        SocketServerConfigs.ADVERTISED_LISTENERS_CONFIG,
                        PROTOCOLS));
        lists.entrySet()
                .removeIf(list -> list.getValue().equals(inEffect.get(list.getKey()))
                        || (list.getValue().contains("${") && current.now().isProvided(list.getKey())));
        return lists;
    }

    /**
     * Adds the listener.
     *
     * @param address where it is bound
     * @param protocol may be missing if the name has one already
     * @param advertised the advertised address, if it differs from {@code address}
     * @param settings its own keys
     */
    public ConfigEdit add(
            String address, Optional<String> protocol, Optional<String> advertised, Map<String, String> settings) {
        now.listener(name).ifPresent(there -> {
            throw new IllegalArgumentException(
                    "listener=" + name + " is there already: " + there + ", listener:set " + name + " changes it");
        });
        if (protocol.isEmpty() && !now.protocols().containsKey(name)) {
            throw new IllegalArgumentException("listener=" + name
                    + " has no security protocol: give --protocol, one of " + SecurityProtocol.names());
        }
        Address bound = Address.of("address", address);
        wantListeners(ListenerSettings.with(now.listeners(), ListenerSettings.entry(name, bound)));
        wantAdvertised(advertised.map(typed -> Address.of("advertised", typed)), bound);
        wantProtocol(protocol.map(ListenerEdit::checkedProtocol)
                .orElseGet(() -> now.protocols().getOrDefault(name, "")));
        settings.forEach((key, value) -> edit.want(ownKey(key), value));
        return edit;
    }

    /** Adds the listener, and its name to {@code controller.listener.names}. Advertises it only on request. */
    public ConfigEdit addForControllers(
            String address, Optional<String> protocol, Optional<String> advertised, Map<String, String> settings) {
        if (!now.isController(name)) {
            List<String> controllers = new ArrayList<>(now.controllers());
            controllers.add(name);
            edit.want(CONTROLLERS, String.join(",", controllers));
            now = new ListenerSettings(now.listeners(), now.advertised(), now.protocols(), controllers);
        }
        return add(address, protocol, advertised, settings);
    }

    /** Removes the listener and its own dynamic values. */
    public ConfigEdit remove() {
        requireListener();
        List<String> controllers = ListenerSettings.without(now.controllers(), name);
        if (now.isController(name) && !controllers.isEmpty()) {
            edit.want(CONTROLLERS, String.join(",", controllers));
        }
        wantListeners(ListenerSettings.without(now.listeners(), name));
        wantAdvertisedEntries(
                now.isAdvertisedAsBound() ? List.of() : ListenerSettings.without(now.advertised(), name),
                ListenerSettings.without(now.brokerListeners(), name));
        SortedMap<String, String> protocols = new TreeMap<>(now.protocols());
        if (!ListenerSettings.of(current.fixed()).protocols().containsKey(name)) {
            protocols.remove(name);
        }
        wantProtocols(protocols, false);
        current.ofNode().keySet().stream()
                .filter(key -> key.startsWith(prefix()))
                .forEach(edit::delete);
        return edit;
    }

    /**
     * Changes the listener's settings.
     *
     * @param pairs {@link ListenerKeys#WORDS}, or its own keys
     */
    public ConfigEdit change(Map<String, String> pairs) {
        String there = ListenerSettings.address(requireListener());
        Optional<Address> address = address(pairs, there);
        Optional<Address> advertised =
                Optional.ofNullable(pairs.get("advertised")).map(typed -> Address.of("advertised", typed));
        Address bound = address.orElseGet(() -> Address.of("address", there));
        if (address.isPresent()) {
            wantListeners(ListenerSettings.with(now.listeners(), ListenerSettings.entry(name, bound)));
        }
        if (advertised.isPresent()) {
            wantAdvertised(advertised, bound);
        } else if (address.isPresent()) {
            followAddress(there, bound, pairs.containsKey("port"));
        }
        Optional.ofNullable(pairs.get("protocol"))
                .map(ListenerEdit::checkedProtocol)
                .ifPresent(this::wantProtocol);
        Map<String, String> settings = new LinkedHashMap<>(pairs);
        ListenerKeys.WORDS.forEach(settings::remove);
        settings.forEach((key, value) -> edit.want(ownKey(key), value));
        return edit;
    }

    /** Sets the listener's own number of processors. */
    public ConfigEdit processors(String number) {
        requireListener();
        return edit.want(ownKey(SocketServerConfigs.NUM_NETWORK_THREADS_CONFIG), number);
    }

    /** The new address to bind, if one is asked for, whole or in part. */
    private static Optional<Address> address(Map<String, String> pairs, String there) {
        String host = pairs.get("host");
        String port = pairs.get("port");
        if (host == null && port == null) {
            return Optional.ofNullable(pairs.get("address")).map(typed -> Address.of("address", typed));
        }
        if (pairs.containsKey("address")) {
            throw new IllegalArgumentException("address= has a host and a port: give it, or host= and port=");
        }
        Address old = Address.of("address", there);
        return Optional.of(new Address(
                host == null ? old.host() : Address.host(host), port == null ? old.port() : Address.port(port)));
    }

    /** Moves the advertised address with the bound address if the two were equal, or else its port if that was. */
    private void followAddress(String there, Address bound, boolean isPortGiven) {
        Address old = Address.of("address", there);
        Optional<Address> advertised =
                now.advertised(name).map(ListenerSettings::address).map(text -> Address.of("advertised", text));
        if (advertised.filter(old::equals).isPresent()) {
            wantAdvertised(Optional.of(bound), bound);
        } else if (isPortGiven
                && advertised.filter(one -> one.port() == old.port()).isPresent()) {
            wantAdvertised(advertised.map(one -> new Address(one.host(), bound.port())), bound);
        } else if (now.isAdvertisedAsBound()) {
            wantAdvertised(Optional.empty(), bound);
        }
    }

    private String requireListener() {
        return now.listener(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        "listener=" + name + " is not there, there are " + now.names() + ": listener:list shows them"));
    }

    private void wantListeners(List<String> entries) {
        edit.want(SocketServerConfigs.LISTENERS_CONFIG, String.join(",", entries));
    }

    /**
     * Lists all advertised listeners explicitly if one differs from its bound address. A controller listener is
     * advertised only on request.
     */
    private void wantAdvertised(Optional<Address> advertised, Address bound) {
        boolean isQuiet = advertised.isEmpty() && now.isController(name);
        if (!isQuiet && advertised.orElse(bound).isWildcard()) {
            throw new IllegalArgumentException(
                    "listener=" + name + " cannot be advertised as " + advertised.orElse(bound)
                            + ": give an address that clients can reach, for example advertised=host.example.com:"
                            + bound.port() + " with listener:set, --advertised with listener:add");
        }
        List<String> brokers = now.isController(name)
                ? now.brokerListeners()
                : ListenerSettings.with(now.brokerListeners(), ListenerSettings.entry(name, bound));
        List<String> entries = now.effectiveAdvertised();
        if (!isQuiet) {
            entries = ListenerSettings.with(entries, ListenerSettings.entry(name, advertised.orElse(bound)));
        }
        wantAdvertisedEntries(entries, brokers);
    }

    private void wantAdvertisedEntries(List<String> entries, List<String> brokers) {
        String key = SocketServerConfigs.ADVERTISED_LISTENERS_CONFIG;
        String text = String.join(",", entries);
        boolean isDefault = entries.isEmpty() || ConfigEdit.isSame(text, String.join(",", brokers));
        if (isDefault && ListenerSettings.of(current.fixed()).isAdvertisedAsBound()) {
            edit.delete(key);
        } else {
            edit.want(key, text);
        }
    }

    private static String checkedProtocol(String typed) {
        String protocol = typed.toUpperCase(Locale.ROOT);
        if (!SecurityProtocol.names().contains(protocol)) {
            throw new IllegalArgumentException("protocol=" + typed + " must be one of " + SecurityProtocol.names());
        }
        return protocol;
    }

    /**
     * Kafka's default map covers controller listeners only while all listeners are PLAINTEXT. Any other protocol
     * therefore needs an explicit map.
     */
    private void wantProtocol(String protocol) {
        SortedMap<String, String> protocols = new TreeMap<>(now.protocols());
        protocols.put(name, protocol);
        boolean isSet = current.now().values().originals().containsKey(PROTOCOLS);
        wantProtocols(protocols, !isSet && !protocol.equals(SecurityProtocol.PLAINTEXT.name));
    }

    private void wantProtocols(SortedMap<String, String> protocols, boolean isWrittenOut) {
        if (isWrittenOut) {
            edit.set(PROTOCOLS, text(protocols));
        } else if (protocols.equals(ListenerSettings.of(current.fixed()).protocols())) {
            edit.delete(PROTOCOLS);
        } else if (!protocols.equals(now.protocols())) {
            edit.set(PROTOCOLS, text(protocols));
        }
    }

    private static String text(SortedMap<String, String> protocols) {
        List<String> entries = new ArrayList<>();
        protocols.forEach((listener, protocol) -> entries.add(listener + ":" + protocol));
        return entries.stream().collect(Collectors.joining(","));
    }

    /** A key that only a plugin can know must be set already, or be written in full, so that a typo is not stored. */
    private String ownKey(String key) {
        boolean isInFull = key.startsWith(prefix());
        if (!isInFull && key.startsWith("listener.name.")) {
            throw new IllegalArgumentException(
                    "key=" + key + " is another listener's, this one's begin with " + prefix());
        }
        String bare = isInFull ? key.substring(prefix().length()) : key;
        String full = prefix() + bare;
        if (ListenerKeys.isMisplaced(bare)) {
            throw new IllegalArgumentException("key=" + key + " is no setting of one listener: "
                    + (ListenerKeys.WORDS.contains(bare)
                            ? "listener:set " + name + " " + bare + "=... changes it"
                            : "config:set " + bare + "=... sets it for the node"));
        }
        if (isInFull || ListenerKeys.contain(bare) || current.setKeys().contains(full)) {
            return full;
        }
        String hint = ListenerKeys.usual()
                .filter(known -> EditDistance.between(bare, known) <= FARTHEST)
                .min(Comparator.comparingInt(known -> EditDistance.between(bare, known)))
                .map(known -> "did you mean " + known + "?")
                .orElse("it has " + String.join(", ", ListenerKeys.WORDS)
                        + ", max.connections, ssl.*, sasl.* and more.");
        throw new IllegalArgumentException(
                "a listener has no key=" + key + ": " + hint + " Write a key of a plugin in full, as " + full);
    }

    private String prefix() {
        return new ListenerName(name).configPrefix();
    }
}
