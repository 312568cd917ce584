/** Watches the requests of a client on each broker, for {@code client:explain}. */
@NullMarked
package io.gregor.shell.internal.watch;

import org.jspecify.annotations.NullMarked;
