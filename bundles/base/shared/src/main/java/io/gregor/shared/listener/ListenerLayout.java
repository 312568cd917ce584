package io.gregor.shared.listener;

import static io.gregor.shared.keys.ListenerLayoutKeys.COPIES;
import static io.gregor.shared.keys.ListenerLayoutKeys.LISTS;
import static org.apache.kafka.network.SocketServerConfigs.LISTENERS_CONFIG;
import static org.apache.kafka.network.SocketServerConfigs.LISTENER_SECURITY_PROTOCOL_MAP_CONFIG;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.shared.keys.ListenerLayoutKeys;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.network.ListenerName;
import org.jspecify.annotations.Nullable;

/**
 * Works out which listeners a node has. Each listener comes from the first {@link Source} that names it. The result is
 * {@link #expanded} into Kafka's keys, which are all that the rest of the node reads. The node also stores those keys as
 * copies, for Kafka's tools; the layout is the same with or without them. It resolves no reference to
 * a config provider. Immutable.
 */
public final class ListenerLayout {

    /** Where the addresses and the protocol of a listener come from, in the order of precedence. */
    public enum Source {
        /** The shell with {@code --cluster}. */
        CLUSTER,
        /** The shell on this node. */
        NODE,
        /** Whole lists, as Kafka's tools store them. */
        LIST,
        FILE
    }

    private final NodeConfig file;
    private final Map<String, String> cluster;
    private final Map<String, String> stored;
    private final Map<String, String> own;
    private final ListenerLists beneathNode;
    private final ListenerLists beneathCluster;
    private final ListenerLists lists;

    /** The key that defines each listener of the node's shell or of the cluster. */
    private final Map<String, String> definingKeys = new TreeMap<>();

    private final Map<String, String> clusterSettings = new TreeMap<>();
    private final Map<String, String> problems = new TreeMap<>();
    private final Map<String, String> expanded;

    /**
     * Works out the layout. A listener that is not valid is left out, and named in {@link #problems}.
     *
     * @param file the static configuration
     * @param cluster the stored cluster defaults
     * @param stored the stored values of the node
     */
    public ListenerLayout(NodeConfig file, Map<String, String> cluster, Map<String, String> stored) {
        this.file = file;
        this.cluster = cluster;
        this.stored = stored;
        ListenerLists ofFile = ListenerLists.of(file).under(cluster);
        own = new TreeMap<>(ListenerCopies.in(stored)
                .map(note -> note.withoutCopies(stored, ofFile))
                .orElse(stored));
        own.remove(COPIES);
        beneathNode = ofFile.under(own);
        beneathCluster = withNode(beneathNode);
        lists = withoutSharedPorts(withCluster(beneathCluster));
        expanded = withCopies();
    }

    /** Returns the layout of a running node, which started with this static configuration. */
    public static ListenerLayout of(LiveConfig live, NodeConfig start) {
        return new ListenerLayout(live.reloaded().orElse(start), live.stored(Scope.CLUSTER), live.stored(Scope.NODE));
    }

    /** Returns the keys of any node's stored values, without those that the node has stored as copies. */
    public static Set<String> keysWithoutCopies(Map<String, String> stored) {
        Set<String> keys = new TreeSet<>(stored.keySet());
        ListenerCopies.in(stored).ifPresent(note -> keys.removeIf(key -> note.isCopy(key, stored)));
        return keys;
    }

    private ListenerLists withNode(ListenerLists beneath) {
        ListenerLists next = beneath;
        for (Map.Entry<String, String> one : own.entrySet()) {
            if (ListenerLayoutKeys.isOfNode(one.getKey())) {
                next = define(next, one.getKey(), () -> ListenerEntry.parse(one.getValue()));
            }
        }
        return next;
    }

    private ListenerLists withCluster(ListenerLists beneath) {
        Placeholders broker = new Placeholders(file.nodeId(), () -> InterBrokerHost.of(file, cluster, own, beneath));
        boolean isBroker = file.roles().contains(Role.BROKER);
        ListenerLists next = beneath;
        for (String name : ClusterListener.names(cluster.keySet())) {
            ClusterListener listener = ClusterListener.of(name, cluster);
            String key = ListenerLayoutKeys.ofCluster(
                    name, Collections.min(listener.parts().keySet()));
            if (beneath.controllers().contains(name)) {
                next = withControllers(next, listener, broker);
            } else if (isBroker && listener.isDecided()) {
                next = define(next, ListenerLayoutKeys.ofCluster(name, ListenerLayoutKeys.ADDRESS), () -> {
                    Optional<ListenerEntry> entry = listener.entryOf(broker);
                    if (entry.isEmpty() && name.equals(InterBrokerHost.listener(file, own))) {
                        throw new ConfigException(
                                "the cluster removes it, but it is this broker's inter-broker listener;"
                                        + " first run config:set inter.broker.listener.name=NAME here, with a listener that stays");
                    }
                    entry.ifPresent(present -> clusterSettings.putAll(listener.settingsOf(broker)));
                    return entry;
                });
            } else if (isBroker && beneath.entry(name).isPresent()) {
                try {
                    clusterSettings.putAll(listener.settingsOf(broker));
                } catch (ConfigException invalid) {
                    leaveOut(key, String.valueOf(invalid.getMessage()));
                }
            }
        }
        return next;
    }

    /** The cluster decides the security of the controllers' listener for all nodes, because the brokers call with the same settings. */
    private ListenerLists withControllers(ListenerLists beneath, ClusterListener listener, Placeholders node) {
        String name = listener.name();
        Stream.of(ListenerLayoutKeys.ADDRESS, ListenerLayoutKeys.ADVERTISED)
                .filter(listener.parts()::containsKey)
                .forEach(part -> leaveOut(
                        ListenerLayoutKeys.ofCluster(name, part),
                        "it is a controller listener, so change its address on each controller, without --cluster"));
        ListenerLists next = beneath;
        try {
            AcceptedProtocols protocols = listener.protocols().orElse(null);
            if (protocols != null) {
                next = beneath.withProtocol(name, protocols.called().name);
                clusterSettings.put(
                        new ListenerName(name).configPrefix() + AcceptedProtocols.SETTING, protocols.text());
            }
            listener.settingsOf(node).forEach(clusterSettings::putIfAbsent);
        } catch (ConfigException invalid) {
            leaveOut(
                    ListenerLayoutKeys.ofCluster(
                            name, Collections.min(listener.parts().keySet())),
                    String.valueOf(invalid.getMessage()));
        }
        return next;
    }

    /** Puts a listener into the lists. An invalid one is closed, because the one beneath it may have less security. */
    private ListenerLists define(ListenerLists beneath, String key, Supplier<Optional<ListenerEntry>> entry) {
        String name = ListenerLayoutKeys.listener(key);
        for (String list : LISTS) {
            if (own.getOrDefault(list, "").contains("${")) {
                leaveOut(key, "the stored key=" + list + " refers to a config provider, so set it to the value itself");
                return beneath;
            }
        }
        definingKeys.put(name, key);
        try {
            return beneath.with(name, entry.get());
        } catch (ConfigException invalid) {
            leaveOut(key, String.valueOf(invalid.getMessage()));
            return beneath.with(name, Optional.empty());
        }
    }

    /**
     * Leaves out a listener whose port another one has, because Kafka would refuse the whole list. A stored listener yields,
     * unless it has had the port: its clients would then reach a listener that may have less security.
     */
    private ListenerLists withoutSharedPorts(ListenerLists all) {
        ListenerLists next = all;
        for (String name : definingKeys.keySet().stream()
                .sorted(Comparator.comparing((String one) -> hasHadPort(one, all))
                        .thenComparing(one -> ListenerLayoutKeys.isOfNode(keyOf(one))))
                .toList()) {
            for (Optional<String> other = next.otherOnPortOf(name);
                    other.isPresent();
                    other = next.otherOnPortOf(name)) {
                next = hasHadPort(name, all) && !isBetweenNodes(other.get())
                        ? withoutPort(next, other.get(), name)
                        : withoutPort(next, name, other.get());
            }
        }
        return next;
    }

    /** Whether the stored lists, which are the node's last ones, have the listener on the same port. */
    private boolean hasHadPort(String name, ListenerLists all) {
        Function<ListenerLists, Optional<String>> port =
                some -> some.entry(name).map(entry -> ListenerEntry.port(entry.address()));
        return stored.containsKey(LISTENERS_CONFIG) && port.apply(all).equals(port.apply(all.under(stored)));
    }

    private boolean isBetweenNodes(String name) {
        return beneathNode.controllers().contains(name) || name.equals(InterBrokerHost.listener(file, own));
    }

    private ListenerLists withoutPort(ListenerLists all, String name, String keeper) {
        leaveOut(
                keyOf(name),
                "it shares port="
                        + ListenerEntry.port(all.entry(name).orElseThrow().address()) + " with listener=" + keeper
                        + ", and each listener must have a different port");
        return all.with(name, Optional.empty());
    }

    /** Returns the key that defines a listener, or that would if the node's shell changed it. */
    private String keyOf(String name) {
        return definingKeys.getOrDefault(name, ListenerLayoutKeys.ofNode(name));
    }

    private void leaveOut(String key, String reason) {
        problems.put(key, "listener=" + ListenerLayoutKeys.listener(key) + " cannot be applied: " + reason);
    }

    private Map<String, String> withCopies() {
        Map<String, String> copies = new TreeMap<>(clusterSettings);
        copies.keySet().removeAll(own.keySet());
        if (definingKeys.isEmpty() && copies.isEmpty()) {
            return own;
        }
        ListenerLists asStored = beneathNode.under(stored);
        for (String key : LISTS) {
            if (mustBeStored(key)) {
                // A list keeps its spelling, so that a tool which has set it sees no drift.
                copies.put(
                        key, lists.isSame(key, asStored) ? stored.getOrDefault(key, lists.text(key)) : lists.text(key));
            }
        }
        Map<String, String> all = new TreeMap<>(own);
        all.putAll(copies);
        all.put(COPIES, ListenerCopies.of(copies, own, decidedByCluster()).text());
        return all;
    }

    private boolean mustBeStored(String list) {
        boolean lacksControllers = list.equals(LISTENER_SECURITY_PROTOCOL_MAP_CONFIG)
                && lists.isSecured()
                && !file.values().originals().containsKey(list);
        return own.containsKey(list) || !lists.isSame(list, beneathNode) || lacksControllers;
    }

    /** Returns the layout after a change of stored values; null deletes a key. */
    public ListenerLayout with(Scope scope, Map<String, @Nullable String> values) {
        Map<String, String> next = new TreeMap<>(scope == Scope.NODE ? expanded : cluster);
        values.forEach((key, value) -> next.compute(key, (same, old) -> value));
        return scope == Scope.NODE ? new ListenerLayout(file, cluster, next) : new ListenerLayout(file, next, expanded);
    }

    /** Returns the layout in which these are the node's {@link #own} values. */
    public ListenerLayout withOwn(Map<String, String> next) {
        return new ListenerLayout(file, cluster, next);
    }

    /** Returns the layout after a reload of the file. */
    public ListenerLayout withFile(NodeConfig next) {
        return new ListenerLayout(next, cluster, stored);
    }

    /** The listeners that the node should have. */
    public ListenerLists lists() {
        return lists;
    }

    /** The listeners that it would have without the cluster's. */
    public ListenerLists beneathCluster() {
        return beneathCluster;
    }

    /** The listeners of the file, or of the whole lists that are stored. */
    public ListenerLists beneathNode() {
        return beneathNode;
    }

    /** The listeners of the file. */
    public ListenerLists ofFile() {
        return ListenerLists.of(file);
    }

    /** Returns what decides whether and where the node has a listener of this name. */
    public Source source(String name) {
        String key = definingKeys.get(name);
        if (key != null) {
            return ListenerLayoutKeys.isOfCluster(key) ? Source.CLUSTER : Source.NODE;
        }
        boolean isOfList =
                own.containsKey(LISTENERS_CONFIG) || !lists.entry(name).equals(ofFile().entry(name));
        return isOfList ? Source.LIST : Source.FILE;
    }

    /** The listeners that the cluster has defined or removed. */
    public Set<String> decidedByCluster() {
        Set<String> names = new TreeSet<>(definingKeys.keySet());
        names.removeIf(name -> source(name) != Source.CLUSTER);
        return names;
    }

    /** Returns those of them that another tool has changed in the stored lists. The cluster's definition prevails. */
    public Set<String> overwritten() {
        Set<String> names = lists.differing(ofFile().under(cluster).under(stored));
        names.retainAll(ListenerCopies.in(stored)
                .filter(note -> !note.replacedLists(stored).isEmpty())
                .map(ListenerCopies::ofCluster)
                .orElse(Set.of()));
        names.retainAll(decidedByCluster());
        return names;
    }

    /** The stored cluster defaults. */
    public Map<String, String> cluster() {
        return Collections.unmodifiableMap(cluster);
    }

    /** The node's values that persons have set. */
    public Map<String, String> own() {
        return Collections.unmodifiableMap(own);
    }

    /** The settings of the cluster's listeners for this broker. Its {@link #own} values override them. */
    public Map<String, String> clusterSettings() {
        return Collections.unmodifiableMap(clusterSettings);
    }

    /** The node's values as they should be stored: its own, the copies, and the note of these. */
    public Map<String, String> expanded() {
        return Collections.unmodifiableMap(expanded);
    }

    /** The values of a scope as the journal records them. A node's are its own, with the resulting lists. */
    public Map<String, String> recorded(Scope scope) {
        Map<String, String> values = new TreeMap<>(expanded);
        values.keySet().removeIf(key -> !own.containsKey(key) && !LISTS.contains(key));
        return scope == Scope.NODE ? values : cluster();
    }

    /** The listeners that are left out, by their keys, each with a line that names the listener and the reason. */
    public Map<String, String> problems() {
        return Collections.unmodifiableMap(problems);
    }

    /** Returns the values that differ in the other layout's {@link #expanded}; null for a key that it lacks. */
    public Map<String, @Nullable String> changesTo(ListenerLayout next) {
        return changes(expanded, next.expanded);
    }

    /**
     * Returns what the node must store to have the other layout's {@link #expanded}. It has all lists or nothing, so that
     * the lists agree with their note even if the write arrives late.
     */
    public Map<String, @Nullable String> writeFor(ListenerLayout next) {
        Map<String, @Nullable String> write = changes(stored, next.expanded);
        if (!write.isEmpty()) {
            Stream.concat(LISTS.stream(), Stream.of(COPIES)).forEach(key -> write.put(key, next.expanded.get(key)));
        }
        return write;
    }

    private static Map<String, @Nullable String> changes(Map<String, String> from, Map<String, String> to) {
        Map<String, @Nullable String> changes = new TreeMap<>();
        Stream.concat(from.keySet().stream(), to.keySet().stream())
                .filter(key -> !Objects.equals(from.get(key), to.get(key)))
                .forEach(key -> changes.put(key, to.get(key)));
        return changes;
    }
}
