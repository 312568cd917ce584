package io.gregor.shell.internal.config;

import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.shared.secrets.PluginKeys;
import io.gregor.testing.FakeNodeConfig;
import java.util.HashMap;
import java.util.Map;

/** Settings and proposals for the tests of this package. */
final class Settings {
    private Settings() {}

    static CurrentSettings stored(Map<String, String> ofNode, Map<String, String> ofCluster) {
        Map<String, String> now = new HashMap<>(ofCluster);
        now.putAll(ofNode);
        return new CurrentSettings(
                FakeNodeConfig.of(now), FakeNodeConfig.of(Map.of()), ofNode, ofCluster, PluginKeys.NONE);
    }

    /** A key without a value is deleted. */
    static Proposal proposal(Scope scope, boolean isDryRun, String... assignments) {
        Map<String, String> values = new HashMap<>();
        for (String assignment : assignments) {
            String[] parts = assignment.split("=", 2);
            values.put(parts[0], parts.length == 2 ? parts[1] : null);
        }
        return new Proposal("jane", "shell", scope, values, isDryRun);
    }
}
