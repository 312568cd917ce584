/** Finds a broker whose process is gone before its session expires. */
@NullMarked
package io.gregor.cluster.internal.failover;

import org.jspecify.annotations.NullMarked;
