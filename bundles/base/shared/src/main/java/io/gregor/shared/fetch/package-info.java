/** Rules for the batches that a read of a log returns. */
@NullMarked
package io.gregor.shared.fetch;

import org.jspecify.annotations.NullMarked;
