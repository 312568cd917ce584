package io.gregor.shell.internal.listener;

import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.shared.keys.ListenerKey;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.keys.ListenerOption;
import io.gregor.shared.listener.ClusterListener;
import io.gregor.shared.listener.ListenerEntry;
import io.gregor.shared.listener.Placeholders;
import io.gregor.shared.spelling.EditDistance;
import io.gregor.shell.internal.config.CurrentSettings;
import io.gregor.shell.internal.config.ListenerKeys;
import io.gregor.shell.internal.output.Address;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Reads what an operator has typed about one listener. Its methods throw an IllegalArgumentException. Immutable. */
final class ListenerWords {

    private static final Pattern NAME = Pattern.compile("[A-Z0-9_-]+");
    private static final int FARTHEST = 2;

    private final CurrentSettings current;
    private final String name;
    private final Scope scope;

    /** Only the cluster's scope takes placeholders. */
    ListenerWords(CurrentSettings current, String name, Scope scope) {
        this.current = current;
        this.name = name.toUpperCase(Locale.ROOT);
        this.scope = scope;
        if (!NAME.matcher(this.name).matches()) {
            throw new IllegalArgumentException(
                    "listener=" + name + " must be a name of letters, digits, _ and -, for example EXTERNAL");
        }
    }

    /** The listener's name, in upper case. */
    String name() {
        return name;
    }

    /** Returns a new listener. That of a controller is advertised only on request. */
    ListenerEntry entry(String address, Optional<String> protocol, Optional<String> advertised, boolean isController) {
        String chosen = protocol.map(ListenerWords::protocol)
                .or(() -> current.layout().lists().protocol(name))
                .orElseThrow(() -> new IllegalArgumentException("listener=" + name
                        + " has no security protocol: give --protocol, one of " + SecurityProtocol.names()));
        String bound = address("address", address);
        return reachable(new ListenerEntry(
                chosen,
                bound,
                advertised.map(typed -> address("advertised", typed)).orElse(isController ? "" : bound)));
    }

    /** Returns the listener with those of the {@link ListenerKeys#WORDS} that are among the pairs. */
    ListenerEntry changed(ListenerEntry old, Map<String, String> pairs) {
        String bound = bound(old.address(), pairs);
        ListenerEntry next = new ListenerEntry(
                Optional.ofNullable(pairs.get("protocol"))
                        .map(ListenerWords::protocol)
                        .orElse(old.protocol()),
                bound,
                Optional.ofNullable(pairs.get("advertised"))
                        .map(typed -> address("advertised", typed))
                        .orElseGet(() -> following(old, bound, pairs.containsKey("port"))));
        return next.advertised().equals(old.advertised()) ? next : reachable(next);
    }

    /** Returns the pairs that are none of the {@link ListenerKeys#WORDS}. */
    static Map<String, String> withoutWords(Map<String, String> pairs) {
        Map<String, String> settings = new LinkedHashMap<>(pairs);
        ListenerKeys.WORDS.forEach(settings::remove);
        return settings;
    }

    /** Returns these settings under the keys that store them in this scope. */
    Map<String, String> settings(Map<String, String> pairs) {
        Map<String, String> settings = new LinkedHashMap<>();
        pairs.forEach((typed, value) -> {
            String key = ownKey(typed);
            if (scope == Scope.CLUSTER) {
                key = checkedForCluster(key.substring(prefix().length()), value);
            } else if (key.endsWith(".location")) {
                refusePlaceholders(typed, value);
            }
            settings.put(key, value);
        });
        return settings;
    }

    private String bound(String old, Map<String, String> pairs) {
        Optional<String> host = Optional.ofNullable(pairs.get("host"));
        Optional<String> port = Optional.ofNullable(pairs.get("port"));
        if (host.isEmpty() && port.isEmpty()) {
            return Optional.ofNullable(pairs.get("address"))
                    .map(typed -> address("address", typed))
                    .orElse(old);
        }
        if (pairs.containsKey("address")) {
            throw new IllegalArgumentException("address= has a host and a port: give it, or host= and port=");
        }
        return address(
                "address",
                ListenerEntry.address(
                        host.map(typed -> typed.contains("{") ? typed : Address.host(typed))
                                .orElse(ListenerEntry.host(old)),
                        port.map(typed -> typed.contains("{") ? typed : String.valueOf(Address.port(typed)))
                                .orElse(ListenerEntry.port(old))));
    }

    /** Moves the advertised address with the bound address if the two were equal, or else its port if that was. */
    private static String following(ListenerEntry old, String bound, boolean isPortGiven) {
        if (old.advertised().equals(old.address())) {
            return bound;
        }
        return isPortGiven && ListenerEntry.port(old.advertised()).equals(ListenerEntry.port(old.address()))
                ? ListenerEntry.address(ListenerEntry.host(old.advertised()), ListenerEntry.port(bound))
                : old.advertised();
    }

    private String address(String part, String typed) {
        if (scope == Scope.CLUSTER && typed.contains("{")) {
            checkedForCluster(part, typed);
            return typed;
        }
        refusePlaceholders(part, typed);
        return Address.of(part, typed).toString();
    }

    /** Checks a value of the cluster's listener, and returns its key. */
    private String checkedForCluster(String part, String value) {
        String key = ListenerLayoutKeys.ofCluster(name, part);
        try {
            ClusterListener.check(key, value);
        } catch (ConfigException invalid) {
            throw new IllegalArgumentException(invalid.getMessage(), invalid);
        }
        return key;
    }

    private static void refusePlaceholders(String key, String typed) {
        if (Placeholders.areIn(typed)) {
            throw new IllegalArgumentException(
                    key + "=" + typed + " has a placeholder: add --cluster, or write this node's value");
        }
    }

    private ListenerEntry reachable(ListenerEntry entry) {
        if (Set.of("0.0.0.0", "::").contains(ListenerEntry.host(entry.advertised()))) {
            throw new IllegalArgumentException("listener=" + name + " cannot be advertised as " + entry.advertised()
                    + ": give an address that clients can reach, for example advertised="
                    + (scope == Scope.CLUSTER ? "{host}:" : "host.example.com:") + ListenerEntry.port(entry.address())
                    + " with listener:set, --advertised with listener:add");
        }
        return entry;
    }

    static String protocol(String typed) {
        String protocol = typed.toUpperCase(Locale.ROOT);
        if (!SecurityProtocol.names().contains(protocol)) {
            throw new IllegalArgumentException("protocol=" + typed + " must be one of " + SecurityProtocol.names());
        }
        return protocol;
    }

    /** A key that only a plugin can know must be set already, or be written in full, so that a typo is not stored. */
    private String ownKey(String key) {
        boolean isInFull = key.startsWith(prefix());
        if (!isInFull && ListenerKey.of(key).isPresent()) {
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
        if (isInFull || ListenerOption.isDefined(bare) || current.setKeys().contains(full)) {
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

    String prefix() {
        return new ListenerName(name).configPrefix();
    }
}
