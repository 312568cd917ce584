/**
 * The parts of the storage components: they configure, start, monitor and stop Kafka's log manager and remote log
 * manager.
 */
@NullMarked
package io.gregor.storage.internal;

import org.jspecify.annotations.NullMarked;
