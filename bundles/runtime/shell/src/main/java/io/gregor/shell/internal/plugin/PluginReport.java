package io.gregor.shell.internal.plugin;

import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.rollout.ClusterPlugins;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a node tells of its plugins. It holds no secret. The names of the components are the protocol between nodes. Immutable.
 *
 * @param recorded how it compares with the cluster's record
 * @param serving the version that serves, by the plugin's name
 * @param failures why a version is broken, by the plugin's name
 * @param waits why a version waits, by the plugin's name
 */
record PluginReport(
        List<ClusterPlugins.Entry> recorded,
        Map<String, Version> serving,
        Map<String, String> failures,
        Map<String, String> waits) {
    /** @param digest as in {@link Plugins#digests} */
    record Version(String number, String digest) {}

    static PluginReport of(
            List<ClusterPlugins.Entry> recorded, List<Plugins.Plugin> plugins, Map<String, String> digests) {
        Map<String, Version> serving = new TreeMap<>();
        Map<String, String> failures = new TreeMap<>();
        Map<String, String> waits = new TreeMap<>();
        for (Plugins.Plugin one : plugins) {
            String digest = digests.get(one.name());
            if (digest != null && one.state() == Plugins.State.LIVE) {
                serving.put(one.name(), new Version(one.version(), digest));
            } else if (one.state() == Plugins.State.BROKEN) {
                failures.put(one.name(), one.reason());
            } else if (one.state() == Plugins.State.WAITING) {
                waits.put(one.name(), one.reason());
            }
        }
        return new PluginReport(recorded, serving, failures, waits);
    }

    Optional<ClusterPlugins.Entry> entry(String subject) {
        return recorded.stream().filter(one -> one.subject().equals(subject)).findFirst();
    }

    Optional<Version> version(String name) {
        return Optional.ofNullable(serving.get(name));
    }
}
