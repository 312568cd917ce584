package io.gregor.node.internal.change;

import io.gregor.api.NodeSettings.SettingsOwner;
import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.node.internal.config.KnownKeys;
import io.gregor.shared.secrets.SecretValues;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts a plugin's {@link SettingsOwner} to {@link NodeReconfigurable}. Created on the plugin's thread, then owned by
 * the reconfiguration thread.
 */
public final class PluginReconfigurable implements NodeReconfigurable {
    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.node.internal.PluginPart");

    private final String prefix;
    private final SettingsOwner owner;
    private volatile Map<String, String> given;

    private PluginReconfigurable(String prefix, SettingsOwner owner, Map<String, String> given) {
        this.prefix = prefix;
        this.owner = owner;
        this.given = given;
    }

    /**
     * Passes the values in effect to the owner, and returns its adapter.
     *
     * @throws ConfigException if the owner refuses them
     * @throws IllegalArgumentException if plugins may not own keys of this prefix
     */
    public static PluginReconfigurable begin(String prefix, SettingsOwner owner, NodeConfig now) {
        KnownKeys.checkPrefix(prefix);
        Map<String, String> values = values(prefix, now);
        SecretValues.of(now).run(() -> owner.prepare(values).run());
        return new PluginReconfigurable(prefix, owner, values);
    }

    @Override
    public boolean owns(String key) {
        return key.startsWith(prefix);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        return prepared(change.after());
    }

    /** Catches up, because the values may have changed between {@link #begin} and the registration. */
    @Override
    public void known(NodeConfig now) {
        try {
            var unused = prepared(now).commit();
        } catch (RuntimeException refused) {
            LOGGER.warn(
                    "a plugin refuses the settings in effect: prefix={}",
                    prefix,
                    SecretValues.of(now).hiddenIn(refused));
        }
    }

    private PreparedChange prepared(NodeConfig config) {
        Map<String, String> values = values(prefix, config);
        if (values.equals(given)) {
            return PreparedChange.of(() -> {});
        }
        Runnable change = owner.prepare(values);
        return PreparedChange.of(() -> {
            change.run();
            given = values;
        });
    }

    private static Map<String, String> values(String prefix, NodeConfig config) {
        Map<String, String> values = new TreeMap<>();
        config.values().originals().forEach((key, value) -> {
            if (key.startsWith(prefix) && value != null) {
                values.put(key, value.toString());
            }
        });
        return Collections.unmodifiableMap(values);
    }
}
