/** Serves the console socket: its file, its connections and its protocol. The parent package runs the commands. */
@NullMarked
package io.gregor.shell.internal.socket;

import org.jspecify.annotations.NullMarked;
