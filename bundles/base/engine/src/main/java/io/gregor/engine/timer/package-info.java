/** A timer for Kafka's purgatories and runtimes that sleeps while it is idle. */
@NullMarked
package io.gregor.engine.timer;

import org.jspecify.annotations.NullMarked;
