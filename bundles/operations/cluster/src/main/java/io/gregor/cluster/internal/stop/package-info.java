/**
 * Judges whether the cluster can spare this node, and whether the node would come back. The order in which nodes restart
 * belongs in {@code update}.
 */
@NullMarked
package io.gregor.cluster.internal.stop;

import org.jspecify.annotations.NullMarked;
