/** Finds the bottleneck of a role. */
@NullMarked
package io.gregor.shell.internal.tuning;

import org.jspecify.annotations.NullMarked;
