package io.gregor.internal.change;

import io.gregor.internal.node.NodeConfig;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;

/**
 * A part of the node whose settings can change at run time, like Kafka's {@code BrokerReconfigurable}. Any bundle may
 * register such services.
 *
 * <p>A part starts with the values of {@code NodeConfig}. Right after its registration it receives the values that
 * differ from those, and then every later change. It is called on the reconfiguration thread and may block there:
 * handler and network threads never wait for that thread.
 */
public interface NodeReconfigurable {
    /**
     * Whether this part applies changes of the key. Keys of one listener have the prefix
     * {@code listener.name.<listener>.}. Any thread, because DescribeConfigs calls it too.
     */
    boolean owns(String key);

    /** Whether this part applies changes of the key that come from the node's file. Unless the part also {@link #owns} the key, a stored value has no effect. Any thread. */
    default boolean takesFromFile(String key) {
        return owns(key);
    }

    /** The keys that a plugin defines, with their types, defaults and help. Any thread. */
    default Map<String, ConfigDef.ConfigKey> definedKeys() {
        return Map.of();
    }

    /**
     * Whether this key, which the part {@link #owns}, names a file such as a key store or keytab. As in Kafka, setting
     * such a key to the same value reloads the file. Reconfiguration thread.
     */
    default boolean isReloadable(String key) {
        return false;
    }

    /**
     * Whether this part runs a listener that cannot open yet. The part then receives a replay of the key
     * {@code listeners} every few seconds, in which it tries again. Reconfiguration thread.
     */
    default boolean hasWaitingListener() {
        return false;
    }

    /** Whether the part tries what the other parts have opened, such as a new port. Such a part is prepared after all others. */
    default boolean triesOtherParts() {
        return false;
    }

    /**
     * Validates the values and opens the resources that they need, but puts nothing into effect. Reconfiguration
     * thread.
     *
     * @throws org.apache.kafka.common.config.ConfigException with key, value and reason if the part refuses the change;
     *     it must leave nothing open then
     */
    PreparedChange prepare(ConfigChange change);

    /**
     * Notifies the part that a change of any key is about to be prepared; the previous values are still in effect. It
     * must not throw. Reconfiguration thread.
     */
    default void beforeAnyChange() {}

    /**
     * Notifies the part that it receives every change from now on. Only a part that does not start with the values of
     * {@code NodeConfig} needs this. Reconfiguration thread; called once, after the part has received the values that
     * differ from {@code NodeConfig}.
     *
     * @param now the values in effect
     */
    default void known(NodeConfig now) {}

    /**
     * The values that the part has at its registration if it has taken them over from a predecessor. It then receives
     * what differs from these. Reconfiguration thread.
     */
    default Optional<NodeConfig> inherited() {
        return Optional.empty();
    }
}
