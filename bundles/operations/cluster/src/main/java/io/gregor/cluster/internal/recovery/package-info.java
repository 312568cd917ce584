/** Gives the partitions their first leaders after {@code gregor recover}. */
@NullMarked
package io.gregor.cluster.internal.recovery;

import org.jspecify.annotations.NullMarked;
