/** Adapts the commands and the jobs of Felix Gogo to a node. Gregor's own commands are not here. */
@NullMarked
package io.gregor.shell.internal.gogo;

import org.jspecify.annotations.NullMarked;
