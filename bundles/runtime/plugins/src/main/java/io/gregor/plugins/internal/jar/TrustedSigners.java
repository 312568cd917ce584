package io.gregor.plugins.internal.jar;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Timestamp;
import java.security.cert.CertPath;
import java.security.cert.CertPathValidator;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Validates signers against the certificates of a truststore. Immutable. */
final class TrustedSigners {
    private static final String TIME_STAMPING = "1.3.6.1.5.5.7.3.8";
    private static final String CODE_SIGNING = "1.3.6.1.5.5.7.3.3";
    private static final String ANY_USAGE = "2.5.29.37.0";

    private final Set<X509Certificate> certificates;

    private TrustedSigners(Set<X509Certificate> certificates) {
        this.certificates = certificates;
    }

    /**
     * Reads a store.
     *
     * @param type JKS, PKCS12, or PEM, which has certificates only
     */
    static TrustedSigners read(Path store, String type, char @Nullable [] password)
            throws IOException, GeneralSecurityException {
        Set<X509Certificate> found = new HashSet<>();
        try (InputStream content = Files.newInputStream(store)) {
            if (type.equals("PEM")) {
                add(CertificateFactory.getInstance("X.509").generateCertificates(content), found);
            } else {
                KeyStore keys = KeyStore.getInstance(type);
                keys.load(content, password);
                for (String alias : Collections.list(keys.aliases())) {
                    add(List.of(keys.getCertificate(alias)), found);
                }
            }
        }
        if (found.isEmpty()) {
            throw new GeneralSecurityException("there is no certificate in it");
        }
        return new TrustedSigners(found);
    }

    private static void add(Iterable<? extends Certificate> certificates, Set<X509Certificate> found) {
        for (Certificate certificate : certificates) {
            if (certificate instanceof X509Certificate x509) {
                found.add(x509);
            }
        }
    }

    /**
     * Whether the signer's certificate is trusted, directly or through its chain. It must be valid now, or at the time
     * of a timestamp of a trusted authority.
     */
    boolean trusts(CodeSigner signer) {
        Timestamp stamp = signer.getTimestamp();
        return trusts(signer.getSignerCertPath(), Instant.now())
                || (stamp != null
                        && isAuthority(stamp.getSignerCertPath())
                        && trusts(
                                signer.getSignerCertPath(), stamp.getTimestamp().toInstant()));
    }

    /** A certificate that names no usage is for all of them (RFC 5280). The JDK itself refuses a key that is not for signatures. */
    static boolean isForCodeSigning(X509Certificate certificate) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(CODE_SIGNING) || usages.contains(ANY_USAGE);
        } catch (GeneralSecurityException malformed) {
            return false;
        }
    }

    /** The JDK verifies the signature of a timestamp, but not who made it. */
    private boolean isAuthority(CertPath chain) {
        try {
            List<String> usages = ((X509Certificate) chain.getCertificates().get(0)).getExtendedKeyUsage();
            return usages != null
                    && usages.contains(TIME_STAMPING)
                    && (trusts(chain, Instant.now()) || ofJdk().trusts(chain, Instant.now()));
        } catch (GeneralSecurityException unusable) {
            return false;
        }
    }

    /** The public roots, which vouch only for timestamps here. */
    private static TrustedSigners ofJdk() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init((KeyStore) null);
        return new TrustedSigners(
                new HashSet<>(List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers())));
    }

    private boolean trusts(CertPath chain, Instant when) {
        List<X509Certificate> path = new ArrayList<>();
        for (Certificate certificate : chain.getCertificates()) {
            if (!(certificate instanceof X509Certificate x509)) {
                return false;
            }
            if (certificates.contains(x509)) {
                return path.isEmpty() ? isValid(x509, when) : isChain(path, when);
            }
            path.add(x509);
        }
        return isChain(path, when);
    }

    private static boolean isValid(X509Certificate certificate, Instant when) {
        try {
            certificate.checkValidity(Date.from(when));
            return true;
        } catch (GeneralSecurityException expired) {
            return false;
        }
    }

    private boolean isChain(List<X509Certificate> path, Instant when) {
        Set<TrustAnchor> anchors = new HashSet<>();
        certificates.forEach(certificate -> anchors.add(new TrustAnchor(certificate, null)));
        try {
            PKIXParameters rules = new PKIXParameters(anchors);
            rules.setRevocationEnabled(false);
            rules.setDate(Date.from(when));
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), rules);
            return true;
        } catch (GeneralSecurityException notTrusted) {
            return false;
        }
    }
}
