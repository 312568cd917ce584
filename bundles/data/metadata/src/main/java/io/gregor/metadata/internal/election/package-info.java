/** The election that a voter starts when its leader is dead. */
@NullMarked
package io.gregor.metadata.internal.election;

import org.jspecify.annotations.NullMarked;
