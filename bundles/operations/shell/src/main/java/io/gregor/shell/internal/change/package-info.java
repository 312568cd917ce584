/** Tells what a change of settings does, and makes one in steps. The commands are not here. */
@NullMarked
package io.gregor.shell.internal.change;

import org.jspecify.annotations.NullMarked;
