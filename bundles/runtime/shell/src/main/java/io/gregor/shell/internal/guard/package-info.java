/** Asks plugins whether they object to a command. */
@NullMarked
package io.gregor.shell.internal.guard;

import org.jspecify.annotations.NullMarked;
