package io.gregor.shared.pem;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/** Rewrites the certificates of a PEM text in the form that Kafka reads. Immutable. */
final class PemCertificates {
    private static final String LABEL = "CERTIFICATE";

    /** Ordering compares each certificate with each other one. A handshake in Java takes 10 by default. */
    private static final int MAX_CHAIN = 32;

    private PemCertificates() {}

    /** All certificates, each once. */
    static String trusted(String text) throws PemException {
        return write(read(text));
    }

    /** The certificates as a chain: each is followed by its issuer. */
    static String chain(String text) throws PemException {
        List<X509Certificate> left = read(text);
        if (left.size() > MAX_CHAIN) {
            throw new PemException("it has " + left.size() + " certificates, and a chain has at most " + MAX_CHAIN
                    + "; keep only the key's certificate and all its issuers");
        }
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(leaf(left));
        while (next.isPresent()) {
            X509Certificate last = next.get();
            chain.add(last);
            left.remove(last);
            next = left.stream().filter(one -> hasIssued(one, last)).findFirst();
        }
        if (!left.isEmpty()) {
            throw new PemException("the certificates of \"" + chain.get(0).getSubjectX500Principal() + "\" and \""
                    + left.get(0).getSubjectX500Principal()
                    + "\" are not in one chain; keep only the key's certificate and all its issuers");
        }
        return write(chain);
    }

    private static X509Certificate leaf(List<X509Certificate> all) {
        return all.stream()
                .filter(one -> all.stream().noneMatch(other -> hasIssued(one, other)))
                .findFirst()
                .orElse(all.get(0));
    }

    private static boolean hasIssued(X509Certificate issuer, X509Certificate other) {
        X500Principal name = issuer.getSubjectX500Principal();
        return !issuer.equals(other)
                && name.equals(other.getIssuerX500Principal())
                && (!name.equals(other.getSubjectX500Principal()) || hasSigned(issuer, other));
    }

    /** Names cannot order two certificates with the same subject. */
    private static boolean hasSigned(X509Certificate issuer, X509Certificate other) {
        try {
            other.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException anotherKey) {
            return false;
        }
    }

    private static List<X509Certificate> read(String text) throws PemException {
        List<PemBlock> blocks = PemBlock.all(text);
        Set<X509Certificate> found = new LinkedHashSet<>();
        for (PemBlock block : blocks) {
            if (block.label().endsWith(LABEL)) {
                found.add(parse(block));
            }
        }
        if (found.isEmpty()) {
            throw new PemException(
                    "it has no certificate, only " + PemBlock.labels(blocks) + "; add a CERTIFICATE block");
        }
        return new ArrayList<>(found);
    }

    private static X509Certificate parse(PemBlock block) throws PemException {
        try {
            Der value = block.shallow(Der.parse(block.content()));
            if (value.tag() != Der.SEQUENCE) {
                throw new CertificateException("the JDK would read it as another PEM text");
            }
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(value.encoded()));
        } catch (CertificateException | IllegalArgumentException malformed) {
            throw block.damaged("is not an X.509 certificate that Java can read");
        }
    }

    private static String write(List<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : certificates) {
            try {
                text.append(PemBlock.write(LABEL, certificate.getEncoded()));
            } catch (CertificateException impossible) {
                throw new IllegalStateException("a parsed certificate has no encoding", impossible);
            }
        }
        return text.toString();
    }
}
