package io.gregor.itest.operator.users;

import static io.gregor.itest.security.JavaLogin.presenting;
import static io.gregor.itest.security.JavaLogin.sasl;
import static io.gregor.itest.security.JavaLogin.trusting;
import static org.apache.kafka.common.security.auth.SecurityProtocol.SASL_PLAINTEXT;
import static org.apache.kafka.common.security.auth.SecurityProtocol.SASL_SSL;

import io.gregor.itest.security.JavaLogin;
import io.gregor.itest.security.TestCertificates;
import java.util.List;
import java.util.Map;

/**
 * An application with its settings, which never change. Immutable.
 *
 * @param stays whether it keeps a connection open; otherwise it comes and goes like a job
 */
public record ClientKind(String id, boolean stays, Map<String, Object> settings) {
    public static final String PASSWORD = "of-the-clients";

    public static List<ClientKind> all() {
        Map<String, Object> first = trusting(TestCertificates.authority());
        Map<String, Object> both = trusting(TestCertificates.authority(), TestCertificates.otherAuthority());
        Map<String, Object> ofFirst = presenting(TestCertificates.client("ann"));
        Map<String, Object> ofOther = presenting(TestCertificates.clientOfOtherAuthority("bo"));
        return List.of(
                of("plain", true, List.of()),
                of("no-certificate", true, List.of(both)),
                of("first-authority", false, List.of(first, ofFirst)),
                of("other-authority", true, List.of(both, ofOther)),
                of("old-tls", true, List.of(both, ofFirst, Map.of("ssl.enabled.protocols", "TLSv1.2"))),
                of("one-cipher", false, List.of(both, ofOther, Map.of("ssl.cipher.suites", "TLS_AES_256_GCM_SHA384"))),
                of("scram-tls", true, List.of(both, ofFirst, sasl(SASL_SSL, "SCRAM-SHA-256", "ann", PASSWORD))),
                of("password-tls", false, List.of(first, sasl(SASL_SSL, "PLAIN", "bo", PASSWORD))),
                of("scram", false, List.of(sasl(SASL_PLAINTEXT, "SCRAM-SHA-512", "cy", PASSWORD))),
                of("password", true, List.of(sasl(SASL_PLAINTEXT, "PLAIN", "di", PASSWORD))));
    }

    private static ClientKind of(String id, boolean stays, List<Map<String, Object>> parts) {
        return new ClientKind(id, stays, JavaLogin.with(parts));
    }

    @Override
    public String toString() {
        return id;
    }
}
