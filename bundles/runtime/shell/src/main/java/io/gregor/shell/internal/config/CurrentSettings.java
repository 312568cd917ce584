package io.gregor.shell.internal.config;

import io.gregor.internal.change.LiveConfig;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.ListenerKey;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ListenerLayout;
import io.gregor.shared.secrets.PluginKeys;
import io.gregor.shared.secrets.SecretKeys;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the settings and their origins. Immutable.
 *
 * @param now the values in effect
 * @param fixed the values of the file and the overrides
 * @param ofNode the dynamic values of this node
 * @param ofCluster the dynamic defaults of all nodes
 * @param plugins the keys that plugins define
 * @param layout the listeners that follow from them
 */
public record CurrentSettings(
        NodeConfig now,
        NodeConfig fixed,
        Map<String, String> ofNode,
        Map<String, String> ofCluster,
        PluginKeys plugins,
        ListenerLayout layout) {
    public CurrentSettings(
            NodeConfig now,
            NodeConfig fixed,
            Map<String, String> ofNode,
            Map<String, String> ofCluster,
            PluginKeys plugins) {
        this(now, fixed, ofNode, ofCluster, plugins, new ListenerLayout(fixed, ofCluster, ofNode));
    }

    /** Takes a snapshot. */
    public static CurrentSettings of(LiveConfig live, NodeConfig fixed, PluginKeys plugins) {
        return new CurrentSettings(live.current(), fixed, live.stored(Scope.NODE), live.stored(Scope.CLUSTER), plugins);
    }

    /** The dynamic values of a scope, without the copies of the settings of the cluster's listeners. */
    public Map<String, String> stored(Scope scope) {
        Map<String, String> values = new TreeMap<>(ofNode);
        values.keySet().removeIf(key -> isCopy(key) && !ListenerLayoutKeys.LISTS.contains(key));
        return scope == Scope.NODE ? values : ofCluster;
    }

    private boolean isCopy(String key) {
        return layout.expanded().containsKey(key)
                && !layout.own().containsKey(key)
                && !key.equals(ListenerLayoutKeys.COPIES);
    }

    /** Every key that is set somewhere, or has a default. */
    SortedSet<String> keys() {
        SortedSet<String> keys = setKeys();
        keys.addAll(now.values().values().keySet());
        keys.addAll(plugins.byName().keySet());
        return keys;
    }

    /** The keys that are set somewhere. */
    public SortedSet<String> setKeys() {
        SortedSet<String> keys = new TreeSet<>(fixed.values().originals().keySet());
        keys.addAll(ofNode.keySet());
        keys.addAll(ofCluster.keySet());
        return keys;
    }

    /** Returns the effective value, or empty if the key has neither a value nor a default. */
    Optional<String> value(String key) {
        if (ListenerLayoutKeys.contain(key)) {
            return Optional.ofNullable(ofNode.getOrDefault(key, ofCluster.get(key)));
        }
        return text(now, key).or(() -> ofListener(key).flatMap(bare -> text(now, bare)));
    }

    /** Returns the value that would be in effect without this node's dynamic value. */
    Optional<String> without(String key) {
        return Optional.ofNullable(layout.clusterSettings().get(key))
                .or(() -> ofCluster.keySet().stream()
                        .filter(stored -> stored.equals(key)
                                || (ofListener(key).isPresent()
                                        && ListenerLayoutKeys.expanded(stored).equals(key)))
                        .findFirst()
                        .map(ofCluster::get))
                .or(() -> fixedValue(key))
                .or(() -> ofListener(key).flatMap(this::value));
    }

    /** The value of the file or the overrides, or the default. */
    Optional<String> fixedValue(String key) {
        return text(fixed, key);
    }

    /** Returns the origin of the effective value. */
    String origin(String key) {
        if (stored(Scope.NODE).containsKey(key)) {
            return "dynamic, this node";
        }
        if (ofCluster.containsKey(key) || layout.clusterSettings().containsKey(key)) {
            return "dynamic, all nodes";
        }
        if (fixed.values().originals().containsKey(key)) {
            return "file or --override";
        }
        return ofListener(key).map(bare -> "as " + bare).orElse("default");
    }

    /** Returns the key's documentation, or an empty string for an unknown key. */
    String documentation(String key) {
        String known = ofListener(key).orElse(key);
        return now.values().typeOf(known) == null
                ? plugins.documentation(key).orElse("")
                : now.values().documentationOf(known);
    }

    /** Hides a value from a config provider. The variable that it replaced is not available here. */
    private Optional<String> text(NodeConfig config, String key) {
        if (config.isProvided(key)) {
            return Optional.of(SecretKeys.HIDDEN);
        }
        Object typed = config.values().originals().get(key);
        if (typed != null) {
            return Optional.of(typed.toString());
        }
        @Nullable Object value = config.values().values().get(key);
        return Optional.ofNullable(
                        ConfigDef.convertToString(value, config.values().typeOf(key)))
                .or(() -> plugins.defaultValue(key));
    }

    /** The value that topics inherit for a key which has the same name on a node; null if a config provider supplies it. */
    public @Nullable Object ofTopics(String key) {
        return now.isProvided(key) ? null : now.values().values().get(key);
    }

    private static Optional<String> ofListener(String key) {
        return ListenerKey.of(key).map(ListenerKey::setting);
    }
}
