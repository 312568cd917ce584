/** The parts of the metadata components: the wiring of Kafka's Raft client, metadata loader and snapshot generator. */
@NullMarked
package io.gregor.metadata.internal;

import org.jspecify.annotations.NullMarked;
