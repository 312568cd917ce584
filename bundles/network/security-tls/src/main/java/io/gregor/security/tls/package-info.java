/** The component that offers TLS to listeners. The implementation is in {@code internal}. */
@NullMarked
package io.gregor.security.tls;

import org.jspecify.annotations.NullMarked;
