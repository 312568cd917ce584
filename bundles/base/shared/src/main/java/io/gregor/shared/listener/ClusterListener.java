package io.gregor.shared.listener;

import static io.gregor.shared.keys.ListenerLayoutKeys.ADDRESS;
import static io.gregor.shared.keys.ListenerLayoutKeys.ADVERTISED;
import static io.gregor.shared.keys.ListenerLayoutKeys.PROTOCOL;
import static io.gregor.shared.keys.ListenerLayoutKeys.REMOVED;

import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.secrets.SecretValues;
import io.gregor.shared.spelling.EditDistance;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.raft.KRaftConfigs;

/**
 * What the cluster defaults say about one listener, with the placeholders unexpanded. Without an address, they only give
 * settings to the brokers that have a listener of this name. Immutable.
 *
 * @param parts the values, by {@link ListenerLayoutKeys#part}
 */
public record ClusterListener(String name, Map<String, String> parts) {

    private static final Set<String> OF_ENTRY = Set.of(ADDRESS, ADVERTISED, PROTOCOL);
    private static final String LOCATION = ".location";

    /** Returns the names of the listeners that these cluster defaults concern. */
    public static List<String> names(Collection<String> keys) {
        return keys.stream()
                .filter(ListenerLayoutKeys::isOfCluster)
                .map(ListenerLayoutKeys::listener)
                .distinct()
                .sorted()
                .toList();
    }

    /** Collects a listener's values from the cluster defaults; there may be none. */
    public static ClusterListener of(String name, Map<String, String> defaults) {
        return new ClusterListener(name, Utils.entriesWithPrefix(defaults, ListenerLayoutKeys.ofCluster(name, "")));
    }

    /**
     * Checks one of these cluster defaults as far as that needs no broker.
     *
     * @throws ConfigException with the reason
     */
    public static void check(String key, String value) {
        String part = ListenerLayoutKeys.part(key);
        if (part.equals(PROTOCOL)) {
            AcceptedProtocols.parse(value);
        } else if (OF_ENTRY.contains(part)) {
            boolean isRemoval = part.equals(ADDRESS) && value.equals(REMOVED);
            if (!isRemoval && !ListenerEntry.isAddress(Placeholders.SAMPLE.inAddress(part, value))) {
                throw new ConfigException(
                        part + "=" + value + " must be HOST:PORT with a port from 0 to 65535, for example {host}:9094");
            }
        } else if (part.matches("host|port")
                || OF_ENTRY.stream().anyMatch(known -> EditDistance.between(part, known) <= 1)) {
            throw new ConfigException(
                    "key=" + key + " is not known: a listener has address, advertised, protocol and its settings");
        } else if (part.endsWith(LOCATION)) {
            Placeholders.SAMPLE.in(part, value);
        } else if (Placeholders.areIn(value)) {
            throw new ConfigException(
                    "key=" + part + " takes no placeholder: they work only in the addresses and in *.location");
        } else if (SecretValues.hasPasswordInClear(key, value)) {
            throw new ConfigException("key=" + part + " must not hold a password for the whole cluster: refer to a"
                    + " config provider, as in ${file:/etc/gregor/secrets:NAME}, or write "
                    + ListenerLayoutKeys.expanded(key) + " into each broker's file");
        }
    }

    /** Whether the cluster decides that the brokers have this listener, or that they do not. */
    public boolean isDecided() {
        return parts.containsKey(ADDRESS);
    }

    /** Returns the listener that the cluster defines; empty if it is removed or not decided. */
    public Optional<ListenerEntry> entry() {
        return Optional.ofNullable(parts.get(ADDRESS))
                .filter(address -> !address.equals(REMOVED))
                .map(address -> new ListenerEntry(
                        parts.getOrDefault(PROTOCOL, ""), address, parts.getOrDefault(ADVERTISED, address)));
    }

    /** Returns the host that one broker advertises; empty if the cluster does not define the listener, or the template does not fit the broker. */
    public Optional<String> advertisedHostOf(Placeholders broker) {
        try {
            return entryOf(broker).map(entry -> ListenerEntry.host(entry.advertised()));
        } catch (ConfigException unfit) {
            return Optional.empty();
        }
    }

    /** Returns the {@link #entry} of one broker, or throws a {@link ConfigException}. */
    Optional<ListenerEntry> entryOf(Placeholders broker) {
        return entry().map(all -> new ListenerEntry(
                        all.protocol(),
                        broker.inAddress(ADDRESS, all.address()),
                        broker.inAddress(ADVERTISED, all.advertised()))
                .checked());
    }

    /** Returns what the cluster has decided for a listener of the controllers, or throws a {@link ConfigException}. */
    public Optional<AcceptedProtocols> protocols() {
        return Optional.ofNullable(parts.get(PROTOCOL)).map(AcceptedProtocols::parse);
    }

    /** Returns the settings of one broker, with the listener's prefix, or throws a {@link ConfigException}. */
    Map<String, String> settingsOf(Placeholders broker) {
        Map<String, String> settings = new TreeMap<>();
        parts.forEach((part, value) -> {
            if (!OF_ENTRY.contains(part)) {
                settings.put(
                        part.equals(KRaftConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL_CONFIG)
                                ? part // Kafka reads this key only without a prefix.
                                : new ListenerName(name).configPrefix() + part,
                        part.endsWith(LOCATION) ? broker.in(part, value) : value);
            }
        });
        return settings;
    }
}
