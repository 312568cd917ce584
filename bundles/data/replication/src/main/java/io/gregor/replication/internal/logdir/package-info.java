/**
 * Moves replicas between log directories and reports their directories to the controller. Start at
 * {@code DirectoryMoves}.
 */
@NullMarked
package io.gregor.replication.internal.logdir;

import org.jspecify.annotations.NullMarked;
