/**
 * Kafka's requests, in a class loader over the distribution's jars. Kafka's own clients would wait for a paused broker,
 * whereas these classes are told which brokers run. It is no API.
 */
@NullMarked
package io.gregor.junit.wire;

import org.jspecify.annotations.NullMarked;
