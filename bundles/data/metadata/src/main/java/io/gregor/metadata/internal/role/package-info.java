/** This node's role in the quorum, as Kafka's Raft client keeps it in private, and the election that a voter starts when its leader is dead. */
@NullMarked
package io.gregor.metadata.internal.role;

import org.jspecify.annotations.NullMarked;
