/** Runs and follows a rollout of any kind. */
@NullMarked
package io.gregor.shell.internal.rollout;

import org.jspecify.annotations.NullMarked;
