package io.gregor.security.sasl.internal;

import io.gregor.api.security.SecuredConnection;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.network.ChannelBuilders;
import org.apache.kafka.common.network.SslTransportLayer;
import org.apache.kafka.common.network.TransportLayer;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Passes the TLS session and the address of a proxied client to the configured principal builder. Kafka's authenticator
 * finds neither in its {@link BufferingTransportLayer}. Owned by the thread that currently works on the connection.
 */
public final class ConnectionPrincipals implements KafkaPrincipalBuilder, Configurable, Closeable {
    private static final String ORIGINAL_SETTINGS = "gregor.sasl.told";
    private static final String LAYER = "gregor.sasl.tls.layer";
    private static final String CLIENT = "gregor.sasl.client";

    private @Nullable KafkaPrincipalBuilder builder;
    private @Nullable SslTransportLayer layer;
    private @Nullable InetAddress client;

    /** Returns settings that put this class in front of a custom principal builder. Unchanged without one. */
    static Map<String, Object> settings(
            Map<String, Object> settings, TransportLayer layer, SecuredConnection connection) {
        Object named = settings.get(BrokerSecurityConfigs.PRINCIPAL_BUILDER_CLASS_CONFIG);
        if (named == null || named == DefaultKafkaPrincipalBuilder.class) {
            return settings;
        }
        Map<String, Object> asking = new HashMap<>(settings);
        asking.put(BrokerSecurityConfigs.PRINCIPAL_BUILDER_CLASS_CONFIG, ConnectionPrincipals.class);
        asking.put(ORIGINAL_SETTINGS, settings);
        asking.put(LAYER, layer);
        asking.put(CLIENT, connection.clientAddress());
        return asking;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void configure(Map<String, ?> settings) {
        builder = ChannelBuilders.createPrincipalBuilder((Map<String, ?>) settings.get(ORIGINAL_SETTINGS), null, null);
        layer = settings.get(LAYER) instanceof SslTransportLayer tls ? tls : null;
        client = (InetAddress) settings.get(CLIENT);
    }

    private KafkaPrincipalBuilder builder() {
        return Objects.requireNonNull(builder, "configured with the builder's class");
    }

    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
        SaslAuthenticationContext sasl = (SaslAuthenticationContext) context;

        return builder()
                .build(new SaslAuthenticationContext(
                        sasl.server(),
                        sasl.securityProtocol(),
                        client,
                        sasl.listenerName(),
                        Optional.ofNullable(layer).map(SslTransportLayer::sslSession)));
    }

    @Override
    public byte[] serialize(KafkaPrincipal principal) {
        return builder().serialize(principal);
    }

    @Override
    public KafkaPrincipal deserialize(byte[] bytes) {
        return builder().deserialize(bytes);
    }

    @Override
    public void close() throws IOException {
        if (builder instanceof Closeable closeable) {
            closeable.close();
        }
    }
}
