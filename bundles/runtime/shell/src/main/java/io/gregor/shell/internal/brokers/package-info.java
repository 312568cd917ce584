/** Sends Kafka's own requests to the inter-broker listeners. */
@NullMarked
package io.gregor.shell.internal.brokers;

import org.jspecify.annotations.NullMarked;
