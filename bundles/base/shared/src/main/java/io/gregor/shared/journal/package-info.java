/**
 * Describes for the journal what a Kafka client has changed, from its request and the controller's response. The broker that
 * forwards a request uses it, and the controller that gets one directly. Any thread may call it; it does no I/O.
 */
@NullMarked
package io.gregor.shared.journal;

import org.jspecify.annotations.NullMarked;
