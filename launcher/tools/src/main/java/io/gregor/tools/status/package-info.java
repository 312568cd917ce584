/** A node's phase, for {@code gregor status}, the chart's hooks, the demo and {@code gregor-junit}. It changes no node. */
@NullMarked
package io.gregor.tools.status;

import org.jspecify.annotations.NullMarked;
