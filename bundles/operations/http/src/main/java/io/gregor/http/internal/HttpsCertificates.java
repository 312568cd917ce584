package io.gregor.http.internal;

import io.gregor.internal.security.CertificateRow;
import io.gregor.internal.security.Certificates;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Shows the key store of the https listeners as that of one more listener. Shared: any thread. */
public final class HttpsCertificates implements Certificates {
    private final Supplier<Optional<ServerCertificate>> served;

    public HttpsCertificates(OpenListeners listeners) {
        this.served = listeners::servedCertificate;
    }

    @Override
    public List<CertificateRow> rows() {
        return served.get().map(ServerCertificate::rows).orElse(List.of());
    }

    @Override
    public String reload(String listener, @Nullable String who) {
        ServerCertificate certificate = served.get()
                .filter(any -> listener.equalsIgnoreCase(ServerCertificate.LISTENER))
                .orElseThrow(() -> new IllegalArgumentException("no listener=" + listener + " with certificates"));
        try {
            certificate.reload();
        } catch (ConfigException broken) {
            throw new IllegalArgumentException("the previous certificates stay: " + broken.getMessage(), broken);
        }
        CertificateRow own = certificate.rows().get(0);
        return "listener=" + own.listener() + " new connections get serial=" + own.serial() + " until="
                + Instant.ofEpochMilli(own.notAfterMs());
    }
}
