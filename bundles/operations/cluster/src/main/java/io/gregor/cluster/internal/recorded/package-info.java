/** The cluster's record of what it has rolled out: its entries, its seal, and its copies in the metadata and in each home. */
@NullMarked
package io.gregor.cluster.internal.recorded;

import org.jspecify.annotations.NullMarked;
