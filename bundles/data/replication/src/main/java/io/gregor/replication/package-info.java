/** The components of the replication bundle. The implementation is in {@code internal}. */
@NullMarked
package io.gregor.replication;

import org.jspecify.annotations.NullMarked;
