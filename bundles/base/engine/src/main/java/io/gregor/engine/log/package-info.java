/** Subclasses and helpers with which Kafka's log manager is built. They last as long as the node. */
@NullMarked
package io.gregor.engine.log;

import org.jspecify.annotations.NullMarked;
