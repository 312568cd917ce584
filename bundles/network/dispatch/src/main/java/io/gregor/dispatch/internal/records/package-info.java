/** Decodes a partition's batches for record filters, and encodes their changes. It calls no filter. */
@NullMarked
package io.gregor.dispatch.internal.records;

import org.jspecify.annotations.NullMarked;
