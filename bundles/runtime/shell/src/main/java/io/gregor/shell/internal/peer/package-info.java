/** Runs the few commands that another node may ask for. */
@NullMarked
package io.gregor.shell.internal.peer;

import org.jspecify.annotations.NullMarked;
