/**
 * Loads, validates and reloads key stores and trust stores, and creates SSL engines from them. Sockets and handshake
 * threads belong to transport.
 */
@NullMarked
package io.gregor.security.tls.internal;

import org.jspecify.annotations.NullMarked;
