package io.gregor.api;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Gives a plugin its settings: the keys of {@code server.properties} and of the dynamic configuration
 * ({@code kafka-configs}, the shell) that start with the plugin's prefix. This OSGi service is registered before
 * plugins start. Each bundle gets its own instance.
 */
@ProviderType
public interface NodeSettings {
    /**
     * Registers an owner for all keys that start with a prefix. The owner receives the current values on the calling
     * thread, before this method returns. It then receives every change, until the result is closed or the bundle
     * releases this service. If a prefix has several owners, each receives the values.
     *
     * @param prefix lower case and ending in a dot, such as {@code example.masking.}; no key of Kafka or Gregor may
     *     start with it
     * @param owner validates and applies the values
     * @return the registration; close it when the plugin no longer needs the keys
     * @throws org.apache.kafka.common.config.ConfigException if the owner refuses the current values; a plugin that
     *     lets this escape from its {@code activate} method is broken until the values are corrected
     * @throws IllegalArgumentException if the prefix is reserved or malformed
     */
    Owned own(String prefix, SettingsOwner owner);

    /**
     * Like {@link #own(String, SettingsOwner)}, for keys with types, defaults and help. DescribeConfigs and the shell show
     * them while the owner is registered, but never a value of the type {@code PASSWORD}. The owner gets only the defined
     * keys; the node lists another stored key as not applied.
     *
     * @param prefix as for the other method
     * @param definition full keys, each with the prefix; a key without a default must be in {@code server.properties}
     * @param owner gets values that have passed their validators, and is otherwise like {@link SettingsOwner#prepare}
     * @return the registration; close it when the plugin no longer needs the keys
     * @throws org.apache.kafka.common.config.ConfigException if the current values are refused
     * @throws IllegalArgumentException if the prefix is reserved or malformed, or a key lacks it
     */
    default Owned own(String prefix, ConfigDef definition, Function<AbstractConfig, Runnable> owner) {
        for (String key : definition.names()) {
            if (!key.startsWith(prefix)) {
                throw new IllegalArgumentException("key=" + key + " must start with prefix=" + prefix);
            }
        }
        return own(prefix, values -> {
            Map<String, String> defined = new HashMap<>(values);
            defined.keySet().retainAll(definition.names());
            return owner.apply(new AbstractConfig(definition, defined, false));
        });
    }

    /** The registration of an owner. The owner receives changes until it is closed. */
    @ProviderType
    interface Owned extends AutoCloseable {
        /** Unregisters the owner. Any thread may call it, any number of times. Does not block. */
        @Override
        void close();
    }

    /** Validates and applies a plugin's settings, in two steps. */
    @ConsumerType
    @FunctionalInterface
    interface SettingsOwner {
        /**
         * Validates values without applying them. The first call comes from {@link NodeSettings#own}. Later calls come
         * from the reconfiguration thread, one at a time. May block while it checks the values.
         *
         * @param values all values whose keys start with the prefix, by full key, as the operator wrote them; keys that
         *     are not set are absent
         * @return the action that applies the values. The same thread runs it at most once, after all other owners have
         *     accepted the change and the change is stored. It does not run if the change is abandoned
         * @throws org.apache.kafka.common.config.ConfigException if the values are invalid; name the key, the value and
         *     what is allowed. The node then refuses the change and stores nothing
         */
        Runnable prepare(Map<String, String> values);
    }
}
