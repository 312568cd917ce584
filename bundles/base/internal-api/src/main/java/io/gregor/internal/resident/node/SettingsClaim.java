package io.gregor.internal.resident.node;

import io.gregor.api.NodeSettings.SettingsOwner;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/**
 * A plugin's owner of settings. It is a service until it is closed, and each version of {@code node} follows these
 * services. Shared: any thread.
 *
 * @param definition null for an owner of all keys with the prefix
 * @param given the values that the owner has applied
 */
public record SettingsClaim(
        String prefix,
        @Nullable ConfigDef definition,
        SettingsOwner owner,
        AtomicReference<Map<String, String>> given) {
    public SettingsClaim(String prefix, @Nullable ConfigDef definition, SettingsOwner owner) {
        this(prefix, definition, owner, new AtomicReference<>(Map.of()));
    }

    /** Leaves the values out, which may be secret. */
    @Override
    public String toString() {
        return "prefix=" + prefix;
    }
}
