package io.gregor.internal.login;

import java.io.ByteArrayInputStream;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;

/**
 * The certificates that one side of a TLS connection has presented. They are kept encoded, because a parsed certificate takes
 * several times the memory. The names of the components are stored. Immutable.
 *
 * @param encoded each certificate in Base64, the owner's first, with commas between them
 * @param subject of the first certificate, as are the other components
 * @param fromMs the start of its validity, in milliseconds since the epoch
 * @param untilMs the end of its validity
 */
public record Chain(String encoded, String subject, String issuer, String serial, long fromMs, long untilMs) {
    /** Returns the {@link #encoded} form of at least one certificate. */
    public static String encode(Certificate[] certificates) throws CertificateException {
        StringJoiner text = new StringJoiner(",");
        for (Certificate one : certificates) {
            text.add(Base64.getEncoder().encodeToString(one.getEncoded()));
        }
        return text.toString();
    }

    /** Parses an {@link #encoded} form. */
    public static Chain of(String encoded) throws CertificateException {
        X509Certificate own = parse(encoded.split(",", 2)[0]).get(0);
        return new Chain(
                encoded,
                own.getSubjectX500Principal().getName(),
                own.getIssuerX500Principal().getName(),
                own.getSerialNumber().toString(16),
                own.getNotBefore().toInstant().toEpochMilli(),
                own.getNotAfter().toInstant().toEpochMilli());
    }

    /** Parses the certificates anew at each call. */
    public List<X509Certificate> certificates() throws CertificateException {
        return parse(encoded);
    }

    /** Returns it without the certificates themselves, as nodes send it to each other. */
    public Chain summary() {
        return new Chain("", subject, issuer, serial, fromMs, untilMs);
    }

    private static List<X509Certificate> parse(String encoded) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> all = new ArrayList<>();
        for (String one : encoded.split(",", -1)) {
            all.add((X509Certificate) factory.generateCertificate(
                    new ByteArrayInputStream(Base64.getDecoder().decode(one))));
        }
        return all;
    }
}
