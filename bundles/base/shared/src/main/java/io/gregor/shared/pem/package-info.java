/**
 * Reads keys and certificates as OpenSSL writes them, for listeners and for the node's outgoing connections. Reloading
 * and handshakes belong to {@code security-tls}.
 */
@NullMarked
package io.gregor.shared.pem;

import org.jspecify.annotations.NullMarked;
