/**
 * Share partitions: in-flight records, acquisition locks, delayed share fetches, sessions, state writes and dead
 * letters. Start at {@code SharePartitionManager}. The group and share coordinators are in the groups bundle.
 */
@NullMarked
package io.gregor.share.internal;

import org.jspecify.annotations.NullMarked;
