package io.gregor.handlers.admin.internal;

import io.gregor.shared.admin.SettingChange;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;

/**
 * One resource of a request to alter configs. Immutable.
 *
 * @param key identifies the resource
 * @param settings the changed settings, including any duplicates in the request
 */
public record ResourceChange(ConfigKey key, List<SettingChange> settings) {
    /** The resource's type. */
    public ConfigResource.Type type() {
        return ConfigResource.Type.forId(key.type());
    }
}
