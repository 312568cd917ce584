package io.gregor.shared.secrets;

import io.gregor.internal.change.NodeReconfigurable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;

/** The keys that running plugins define. Only those of another type than PASSWORD are public. Immutable. */
public record PluginKeys(Map<String, ConfigDef.ConfigKey> byName) {
    public static final PluginKeys NONE = new PluginKeys(Map.of());

    /** The keys of the node. Where two versions of a plugin disagree, a key is secret. */
    public static PluginKeys of(List<NodeReconfigurable> parts) {
        Map<String, ConfigDef.ConfigKey> all = new HashMap<>();
        parts.forEach(part -> part.definedKeys()
                .forEach((name, key) -> all.merge(name, key, (one, other) -> other.type.isSensitive() ? other : one)));
        return new PluginKeys(all);
    }

    public Optional<ConfigDef.Type> type(String name) {
        return find(name).map(key -> key.type);
    }

    public Optional<String> documentation(String name) {
        return find(name).map(key -> key.documentation);
    }

    /** The default as text; that of a password is hidden. */
    public Optional<String> defaultValue(String name) {
        return find(name)
                .filter(ConfigDef.ConfigKey::hasDefault)
                .map(key -> ConfigDef.convertToString(key.defaultValue, key.type));
    }

    /** As {@link SecretKeys#isPassword}, also for these keys. */
    public boolean isPassword(String name) {
        return SecretKeys.isPassword(name)
                || type(name).filter(ConfigDef.Type::isSensitive).isPresent();
    }

    /** As {@link SecretKeys#shown}, also for these keys. */
    public String shown(String name, String value) {
        return byName.containsKey(name) && !isPassword(name) ? value : SecretKeys.shown(name, value);
    }

    private Optional<ConfigDef.ConfigKey> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }
}
