package io.gregor.junit;

import io.gregor.testkit.Commands;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.security.auth.x500.X500Principal;

/** The certificate of a cluster's nodes, and the authority that signs the certificates of its clients. Shared: any thread. */
final class Certificates {
    private static final String AUTHORITY = "authority";

    private final Path keyStore;
    private final Path certificate;
    private final Path authority;
    private final String password = UUID.randomUUID().toString();

    Certificates(Path folder) throws IOException {
        keyStore = folder.resolve("key.p12");
        certificate = folder.resolve("certificate.pem");
        authority = folder.resolve("authority.p12");
        makeKey(keyStore, "node", "CN=localhost", "-ext", "san=dns:localhost,ip:127.0.0.1");
        makeKey(authority, AUTHORITY, "CN=gregor-junit", "-ext", "bc:c");
        try {
            byte[] bytes = open(keyStore).getCertificate("node").getEncoded();
            String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
            Files.writeString(certificate, "-----BEGIN CERTIFICATE-----\n" + text + "\n-----END CERTIFICATE-----\n");
        } catch (GeneralSecurityException unreadable) {
            throw new IOException(unreadable);
        }
    }

    Map<String, String> keyOfNodes() {
        return store("keystore", keyStore);
    }

    Map<String, String> trustOfNodes() {
        return store("truststore", authority);
    }

    Map<String, String> trustOfClients() {
        return Map.of("ssl.truststore.type", "PEM", "ssl.truststore.location", certificate.toString());
    }

    /** Keytool takes the signer from the store of the new key. The signer then leaves, so that the client has only one key to choose. */
    Map<String, Object> ofClient(String subject) {
        try {
            Path file = Files.copy(authority, authority.resolveSibling("client-" + UUID.randomUUID() + ".p12"));
            makeKey(file, "client", new X500Principal(subject).getName(), "-signer", AUTHORITY);
            KeyStore keys = open(file);
            keys.deleteEntry(AUTHORITY);
            try (OutputStream out = Files.newOutputStream(file)) {
                keys.store(out, password.toCharArray());
            }
            return Map.copyOf(store("keystore", file));
        } catch (IOException | GeneralSecurityException fault) {
            throw new IllegalStateException("the certificate of subject=" + subject + " cannot be made", fault);
        }
    }

    private Map<String, String> store(String kind, Path file) {
        String prefix = "ssl." + kind;
        return Map.of(
                prefix + ".type", "PKCS12", prefix + ".location", file.toString(), prefix + ".password", password);
    }

    private KeyStore open(Path file) throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(file.toFile(), password.toCharArray());
    }

    private void makeKey(Path file, String alias, String subject, String... options) {
        String common =
                "-genkeypair -keyalg EC -startdate -1d -validity 30 -storepass:env SECRET -J-XX:TieredStopAtLevel=1";
        ProcessBuilder keytool = new ProcessBuilder(
                Commands.jdkTool("keytool"), "-keystore", file.toString(), "-alias", alias, "-dname", subject);
        keytool.command().addAll(List.of(common.split(" ", -1)));
        keytool.command().addAll(List.of(options));
        keytool.environment().keySet().removeIf(Node::isMeantForTheTest);
        keytool.environment().put("SECRET", password);
        Commands.run(keytool);
    }
}
