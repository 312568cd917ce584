/**
 * Limits on connection counts, creation rates, idle time and request memory. Uses only {@code metrics}, and knows no
 * sockets or processors. Client quotas on requests belong in the quotas bundle.
 */
@NullMarked
package io.gregor.transport.internal.limits;

import org.jspecify.annotations.NullMarked;
