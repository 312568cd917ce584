package io.gregor.benchmarks.cluster;

import io.gregor.testkit.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The self-signed certificate of the TLS listeners, which the clients also trust. Immutable. */
public record Certificate(Options options) {
    private static final String PASSWORD = "benchmark";

    private Path file() {
        return options.path("--dir").resolve("keystore.p12");
    }

    void createIfMissing() {
        if (!Files.exists(file())) {
            List<String> command = new ArrayList<>(List.of(Commands.jdkTool("keytool"), "-genkeypair"));
            Collections.addAll(command, "-keyalg", "RSA", "-keysize", "2048", "-validity", "3650");
            Collections.addAll(command, "-dname", "CN=benchmark", "-ext", "san=ip:" + Node.HOST);
            Collections.addAll(command, "-keystore", file().toString(), "-storepass", PASSWORD);
            Commands.run(command);
        }
    }

    String nodeSettings() {
        return String.join(
                "\n",
                "ssl.truststore.type=PKCS12",
                "ssl.truststore.location=" + file(),
                "ssl.truststore.password=" + PASSWORD,
                "ssl.keystore.type=PKCS12",
                "ssl.keystore.location=" + file(),
                "ssl.keystore.password=" + PASSWORD,
                "");
    }

    /** Returns a context that trusts the certificate. */
    public SSLContext clientContext() throws GeneralSecurityException, IOException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(file().toFile(), PASSWORD.toCharArray()));
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    public Map<String, Object> clientSettings() {
        return Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PKCS12",
                "ssl.truststore.location",
                file().toString(),
                "ssl.truststore.password",
                PASSWORD);
    }
}
