/** Steers rollouts, takes part in them and judges them. What a plugin is does not belong here. */
@NullMarked
package io.gregor.cluster.internal.rollout;

import org.jspecify.annotations.NullMarked;
