package io.gregor.internal.security;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** What a listener's channel layer presents to its clients. The node's own TLS layers implement it. Shared: any thread. */
public interface PresentedCertificates {
    /** The certificates of the key store, with their chains; none if the keys come from elsewhere. */
    List<X509Certificate> certificates();

    /** Whether a node that connects with this listener's settings verifies host names, and by the rules of the JDK. */
    boolean verifiesHostNames();

    /** A warning with a way out, if the layer asks for client certificates and accepts fewer kinds of them than the JDK. */
    Optional<String> clientLimit();
}
