/** The commands that update and restart nodes. */
@NullMarked
package io.gregor.shell.internal.update;

import org.jspecify.annotations.NullMarked;
