package io.gregor.itest.faults.changes;

import io.gregor.itest.security.TestCertificates;
import io.gregor.itest.security.TestKey;
import io.gregor.itest.security.TestStores;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Map;

/** Immutable. The brokers take turns between two certificate authorities, and between two users. */
enum Identity {
    RED,
    BLUE;

    Identity other() {
        return this == RED ? BLUE : RED;
    }

    String user() {
        return name().toLowerCase(Locale.ROOT);
    }

    TestKey key() {
        return this == RED ? TestCertificates.server() : TestCertificates.serverOfOtherAuthority();
    }

    X509Certificate authority() {
        return this == RED ? TestCertificates.authority() : TestCertificates.otherAuthority();
    }

    /** The settings of a client with this certificate. */
    Map<String, String> presented() {
        return Map.of(
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.key",
                key().keyPem(),
                "ssl.keystore.certificate.chain",
                key().chainPem());
    }

    /** The settings of a client that trusts only this authority. */
    Map<String, String> trusted() {
        return Map.of("ssl.truststore.certificates", TestStores.pem(authority()));
    }
}
