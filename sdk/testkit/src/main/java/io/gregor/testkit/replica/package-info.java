/** Reads the batches of a partition's replicas, and compares them. */
@NullMarked
package io.gregor.testkit.replica;

import org.jspecify.annotations.NullMarked;
