/** Code that needs package-private access to extend Kafka's TLS layer. Nothing else belongs here. */
package org.apache.kafka.common.network;
