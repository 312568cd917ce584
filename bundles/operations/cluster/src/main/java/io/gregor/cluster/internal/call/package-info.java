/** Sends and receives calls between nodes. What an operation does is not known here. */
@NullMarked
package io.gregor.cluster.internal.call;

import org.jspecify.annotations.NullMarked;
