package io.gregor.api;

import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Defines a plugin's settings on topics. Register it as an OSGi service; a record filter usually implements it too.
 * Operators set the keys like Kafka's own, and DescribeConfigs shows them.
 *
 * <p>A key has one of two forms. NAME is lower-case letters, digits and dashes, and the service owns all keys of its
 * names.
 *
 * <ul>
 *   <li>{@code filter.NAME.KEY} <em>guards</em> the topic: a broker serves it only through the record filter NAME.
 *   <li>{@code plugin.NAME.KEY} is only a setting, and the topic is served without the plugin too.
 * </ul>
 */
@ConsumerType
public interface TopicSettings {

    /**
     * The keys with their types, defaults, validators and help. A value of the type {@code PASSWORD} is a secret. Any
     * thread may call it; it must not block.
     *
     * @return the same definition each time, with full keys
     */
    ConfigDef topicSettings();

    /**
     * Checks a topic's values together, before they are stored. Each has passed its own validator. Any thread may call
     * it, also for a dry run.
     *
     * @param topic the topic, which may not exist yet
     * @param proposed the values that the topic would have, with the defaults
     * @throws org.apache.kafka.common.config.ConfigException to refuse the change; name the key and what is allowed
     */
    default void checkTopic(String topic, AbstractConfig proposed) {}
}
