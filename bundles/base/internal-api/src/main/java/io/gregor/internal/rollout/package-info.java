/** What the shell and the kinds of changes know about rollouts. The cluster bundle runs them. */
@Export
@NullMarked
package io.gregor.internal.rollout;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
