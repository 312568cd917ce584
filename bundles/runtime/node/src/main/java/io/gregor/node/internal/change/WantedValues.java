package io.gregor.node.internal.change;

import io.gregor.internal.node.NodeConfig;
import io.gregor.node.internal.config.Settings;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ListenerLayout;
import java.util.Map;
import java.util.TreeMap;

/**
 * The dynamic values that should be in effect: the stored ones with their listeners expanded, and the cluster defaults on
 * trial. Immutable.
 *
 * @param stored as the metadata log has them
 */
record WantedValues(StoredValues stored, Map<String, String> tried, ListenerLayout layout, StoredValues all) {

    static WantedValues of(NodeConfig file, StoredValues stored, Map<String, String> tried) {
        ListenerLayout layout = new ListenerLayout(file, stored.cluster(), stored.node());
        Map<String, String> defaults = new TreeMap<>(stored.cluster());
        defaults.putAll(tried);
        return new WantedValues(stored, tried, layout, new StoredValues(defaults, layout.expanded()));
    }

    /**
     * Returns the settings with which the node would run on this file. The value of a config provider stays a reference,
     * because it may be secret.
     */
    Map<String, String> above(Settings file) {
        Map<String, String> settings = new TreeMap<>(file.typedValues());
        settings.putAll(all.cluster());
        settings.putAll(all.node());
        ListenerLayoutKeys.LISTS.forEach(key -> settings.put(key, layout.lists().text(key)));
        return settings;
    }

    /** Returns the stored values with their listeners expanded. */
    StoredValues withoutTrial() {
        return new StoredValues(stored.cluster(), all.node());
    }
}
