/**
 * Leads rollouts, and takes part in them under a lease. Judging a node belongs in {@code judge}, and what a plugin is in
 * the bundle {@code plugins}.
 */
@NullMarked
package io.gregor.cluster.internal.rollout;

import org.jspecify.annotations.NullMarked;
