/** Catching up with the calls of release 0.4, which knows no record. It is idle once all nodes run a later release. */
@NullMarked
package io.gregor.cluster.internal.previous;

import org.jspecify.annotations.NullMarked;
