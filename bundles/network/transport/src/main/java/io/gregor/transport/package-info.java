/**
 * The components of the transport bundle: the listeners of each role, the plaintext channel layer, and the
 * authenticator for listeners without SASL. The threads are in {@code internal}. Only dispatch interprets requests.
 */
@NullMarked
package io.gregor.transport;

import org.jspecify.annotations.NullMarked;
