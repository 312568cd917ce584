package io.gregor.transport.internal.security;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Optional;
import org.apache.kafka.common.network.Authenticator;
import org.apache.kafka.common.network.SslTransportLayer;
import org.apache.kafka.common.network.TransportLayer;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;

/**
 * An authenticator that takes the principal from the channel layer: the certificate's subject with TLS, otherwise
 * anonymous. Owned by the processor thread.
 */
public final class ChannelPrincipal implements Authenticator {
    private final TransportLayer layer;
    private final KafkaPrincipalBuilder principals;
    private final String listener;
    private final InetAddress client;

    /** The connection owns the principal builder and closes it. */
    public ChannelPrincipal(
            TransportLayer layer, KafkaPrincipalBuilder principals, String listener, InetAddress client) {
        this.client = client;
        this.layer = layer;
        this.principals = principals;
        this.listener = listener;
    }

    @Override
    public void authenticate() {}

    @Override
    public KafkaPrincipal principal() {

        AuthenticationContext context = layer instanceof SslTransportLayer tls
                ? new SslAuthenticationContext(tls.sslSession(), client, listener)
                : new PlaintextAuthenticationContext(client, listener);
        return principals.build(context);
    }

    @Override
    public Optional<KafkaPrincipalSerde> principalSerde() {
        return Optional.of(principals);
    }

    @Override
    public boolean complete() {
        return true;
    }

    @Override
    public void close() throws IOException {
        if (principals instanceof Closeable closeable) {
            closeable.close();
        }
    }
}
