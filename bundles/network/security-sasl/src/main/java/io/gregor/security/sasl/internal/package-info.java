/**
 * Sets up the SASL mechanisms of a listener and authenticates its connections. Sockets and threads belong to transport.
 */
@NullMarked
package io.gregor.security.sasl.internal;

import org.jspecify.annotations.NullMarked;
