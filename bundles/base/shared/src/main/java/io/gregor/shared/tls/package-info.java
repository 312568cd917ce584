/** A listener's choice between the TLS engines of the JDK and of BoringSSL. */
@NullMarked
package io.gregor.shared.tls;

import org.jspecify.annotations.NullMarked;
