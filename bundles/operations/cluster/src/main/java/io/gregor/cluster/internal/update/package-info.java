/**
 * Leads an update of the cluster, and takes part in one. A node stores the result of its step, and the leading node asks
 * for it. How one node updates itself belongs in the bundle {@code plugins}.
 */
@NullMarked
package io.gregor.cluster.internal.update;

import org.jspecify.annotations.NullMarked;
