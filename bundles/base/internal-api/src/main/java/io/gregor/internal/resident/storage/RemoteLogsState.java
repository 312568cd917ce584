package io.gregor.internal.resident.storage;

import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.log.remote.storage.RemoteLogManager;

/**
 * Kafka's remote log manager, with its plugins and tasks. Immutable; its parts are not.
 *
 * @param config the values in effect
 * @param knowsBrokerIsReady whether the metadata plugin has been told that it can connect
 */
public record RemoteLogsState(RemoteLogManager manager, AbstractKafkaConfig config, boolean knowsBrokerIsReady) {}
