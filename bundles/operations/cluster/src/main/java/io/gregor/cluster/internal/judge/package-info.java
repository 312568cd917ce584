/**
 * Decides whether a node does worse with a change, from its own past and from its peers. Rollouts and updates of the
 * cluster both use it. What the change is, and how it reaches a node, does not belong here.
 */
@NullMarked
package io.gregor.cluster.internal.judge;

import org.jspecify.annotations.NullMarked;
