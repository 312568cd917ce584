/** Chooses a change of any kind on any node, and takes it back. */
@NullMarked
package io.gregor.shell.internal.undo;

import org.jspecify.annotations.NullMarked;
