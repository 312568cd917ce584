/** Has another node run a command. The package {@code peer} serves those calls. */
@NullMarked
package io.gregor.shell.internal.remote;

import org.jspecify.annotations.NullMarked;
