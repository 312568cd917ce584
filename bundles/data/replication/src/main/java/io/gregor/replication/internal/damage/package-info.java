/**
 * Finds damaged batches in this broker's logs, and replaces them with those of another replica. Start at
 * {@code Healer}. Nothing here changes a leader or an ISR, and recovery at start belongs to the storage bundle.
 */
@NullMarked
package io.gregor.replication.internal.damage;

import org.jspecify.annotations.NullMarked;
