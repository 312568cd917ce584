/** Brings a node to what the cluster's record says, and keeps a starting broker's clients waiting until then. */
@NullMarked
package io.gregor.cluster.internal.following;

import org.jspecify.annotations.NullMarked;
