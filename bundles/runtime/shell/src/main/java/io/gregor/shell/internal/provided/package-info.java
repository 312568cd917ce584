/** Runs the commands that plugins declare with the public API. */
@NullMarked
package io.gregor.shell.internal.provided;

import org.jspecify.annotations.NullMarked;
