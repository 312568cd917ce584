package io.gregor.shared.tls;

import io.gregor.boringssl.BoringSsl;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.SslConfigs;

/** Makes the {@code ssl.*} keys mean for BoringSSL what they mean for the JDK, and refuses what it cannot honour. Immutable. */
public final class BoringSslTerms {
    static final String TLS_12 = "TLSv1.2";
    private static final String TLS_13 = "TLSv1.3";

    /** BoringSSL always offers all three. */
    private static final List<String> SUITES_OF_13 =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    /** Java lists this signal among the suites. */
    private static final String NO_SUITE = "TLS_EMPTY_RENEGOTIATION_INFO_SCSV";

    /** BoringSSL signs with P-521 too, but does not verify such a signature, so other nodes could not connect. */
    private static final List<String> CURVES = List.of("secp256r1", "secp384r1");

    private final Map<String, ?> settings;

    /** Throws a ConfigException if the settings name a part of the JDK's engine. */
    BoringSslTerms(Map<String, ?> settings) {
        this.settings = settings;
        for (String key : List.of(SslConfigs.SSL_PROVIDER_CONFIG, SslConfigs.SSL_SECURE_RANDOM_IMPLEMENTATION_CONFIG)) {
            if (settings.get(key) != null) {
                throw refusal(key + "=" + settings.get(key), "it has its own cryptography; unset that key");
            }
        }
    }

    /** Returns the terms of the JDK's engine for the same settings, as far as BoringSSL has them. */
    SSLParameters like(SSLEngine ofJdk) {
        SSLParameters terms = ofJdk.getSSLParameters();
        List<String> protocols =
                supported(terms.getProtocols(), Set.of(TLS_12, TLS_13), SslConfigs.SSL_ENABLED_PROTOCOLS_CONFIG);
        List<String> suites =
                supported(terms.getCipherSuites(), BoringSsl.cipherSuites(), SslConfigs.SSL_CIPHER_SUITES_CONFIG);
        List<String> of13 = suites.stream().filter(SUITES_OF_13::contains).toList();
        if (of13.isEmpty()) {
            protocols.remove(TLS_13);
        }
        if (of13.size() == suites.size()) {
            protocols.remove(TLS_12);
        }
        if (protocols.isEmpty()) {
            throw refusal(
                    SslConfigs.SSL_CIPHER_SUITES_CONFIG + "=" + String.join(",", suites),
                    "no enabled protocol has one of these suites; add one");
        }
        if (protocols.contains(TLS_13) && !of13.containsAll(SUITES_OF_13)) {
            throw refusal(
                    SslConfigs.SSL_CIPHER_SUITES_CONFIG + "=" + String.join(",", suites),
                    "with TLS 1.3 it offers each of " + String.join(",", SUITES_OF_13)
                            + "; allow all three or none, in jdk.tls.disabledAlgorithms too");
        }
        terms.setProtocols(protocols.toArray(String[]::new));
        terms.setCipherSuites(suites.toArray(String[]::new));
        return terms;
    }

    /** Leaves out those of the JDK's defaults that BoringSSL lacks, and refuses those that the operator has listed. */
    private List<String> supported(String[] enabled, Set<String> available, String key) {
        List<String> kept = new ArrayList<>(List.of(enabled));
        kept.remove(NO_SUITE);
        List<String> lacking =
                kept.stream().filter(name -> !available.contains(name)).toList();
        if (!lacking.isEmpty() && settings.get(key) instanceof List<?> listed && !listed.isEmpty()) {
            throw refusal(
                    key + "=" + String.join(",", kept), "it lacks " + String.join(",", lacking) + "; remove that");
        }
        kept.removeAll(lacking);
        return kept;
    }

    /** Refuses a key that BoringSSL cannot use, such as one that stays in a hardware module. */
    void check(String alias, PrivateKey key) throws GeneralSecurityException {
        if (!isOfKnownKind(key) || key.getEncoded() == null) {
            String curve = key instanceof ECKey elliptic ? " curve=" + elliptic.getParams() : "";
            // Between nodes, the engine and the key cannot change in one step.
            throw new ConfigException(
                    SslEngineChoice.BORINGSSL + " cannot be used with the private key with alias="
                            + alias + " algorithm=" + key.getAlgorithm() + curve
                            + ": it needs an RSA, EC P-256 or EC P-384 key that the key store hands out; replace it with one."
                            + " To use the refused key, first give the listener gregor.ssl.engine=jdk on all nodes, and then renew");
        }
    }

    /** Whether BoringSSL takes a client's certificate with this key over this version of TLS. */
    public static boolean acceptsClient(PublicKey key, String version) throws GeneralSecurityException {
        return isOfKnownKind(key) || (key instanceof ECKey && version.equals(TLS_12));
    }

    private static boolean isOfKnownKind(Key key) throws GeneralSecurityException {
        if (!(key instanceof ECKey elliptic)) {
            return key.getAlgorithm().equals("RSA");
        }
        for (String name : CURVES) {
            AlgorithmParameters named = AlgorithmParameters.getInstance("EC");
            named.init(new ECGenParameterSpec(name));
            if (named.getParameterSpec(ECParameterSpec.class)
                    .getCurve()
                    .equals(elliptic.getParams().getCurve())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Says which clients a server with these terms would treat differently from the JDK's engine. That cannot be refused or counted:
     * a client whose kind of key the server does not list sends no certificate at all.
     */
    static Optional<String> clientLimit(SSLParameters terms) {
        if (!terms.getNeedClientAuth() && !terms.getWantClientAuth()) {
            return Optional.empty();
        }
        return Optional.of(SslEngineChoice.BORINGSSL
                + " accepts only client certificates with an RSA, EC P-256 or EC P-384 key, so a client with P-521 (over TLS 1.3), Ed25519 or RSA-PSS "
                + (terms.getNeedClientAuth() ? "is rejected" : "counts as having no certificate")
                + "; if you have such clients, choose the engine jdk");
    }

    static ConfigException refusal(String what, String why) {
        return new ConfigException(
                SslEngineChoice.BORINGSSL + " cannot be used with " + what + ": " + why + ", or choose the engine jdk");
    }
}
