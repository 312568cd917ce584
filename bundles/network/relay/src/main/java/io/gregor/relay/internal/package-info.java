/** Reads the server name of a connection, and passes its bytes to the broker of that name. */
@NullMarked
package io.gregor.relay.internal;

import org.jspecify.annotations.NullMarked;
