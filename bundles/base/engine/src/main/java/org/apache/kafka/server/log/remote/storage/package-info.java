/** Code that needs package-private access to give Kafka's remote log manager its plugins. Nothing else belongs here. */
package org.apache.kafka.server.log.remote.storage;
