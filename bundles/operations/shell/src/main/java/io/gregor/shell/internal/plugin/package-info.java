/** Runs the commands that plugins declare with the public API. The commands about plugins are elsewhere. */
@NullMarked
package io.gregor.shell.internal.plugin;

import org.jspecify.annotations.NullMarked;
