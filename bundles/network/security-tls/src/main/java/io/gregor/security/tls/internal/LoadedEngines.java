package io.gregor.security.tls.internal;

import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * Presents loaded stores to Kafka's {@code SslFactory}, which validates whether they may replace the current ones. So
 * the stores are read only once, and {@code SslFactory} cannot close them while they are in use. Owned by the store
 * thread.
 */
public final class LoadedEngines implements SslEngineFactory {
    private static final String STORES = "io.gregor.security.tls.stores";

    private @Nullable Stores stores;

    /** The settings for {@code SslFactory}. Returns a copy, because the factory modifies the map. */
    static Map<String, Object> settings(Stores stores) {
        Map<String, Object> settings = new HashMap<>(stores.settings());
        settings.put(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, LoadedEngines.class);
        settings.put(STORES, stores);
        return settings;
    }

    @Override
    public void configure(Map<String, ?> settings) {
        stores = (Stores) settings.get(STORES);
    }

    private SslEngineFactory engines() {
        return Objects.requireNonNull(stores, "not configured").engines();
    }

    @Override
    public SSLEngine createClientSslEngine(String host, int port, String endpointIdentification) {
        return engines().createClientSslEngine(host, port, endpointIdentification);
    }

    @Override
    public SSLEngine createServerSslEngine(String host, int port) {
        return engines().createServerSslEngine(host, port);
    }

    @Override
    public boolean shouldBeRebuilt(Map<String, Object> settings) {
        return settings.get(STORES) != stores;
    }

    /** The keys that {@code SslFactory} passes on when it is reconfigured. */
    @Override
    public Set<String> reconfigurableConfigs() {
        return Set.of(
                STORES,
                BrokerSecurityConfigs.SSL_ALLOW_DN_CHANGES_CONFIG,
                BrokerSecurityConfigs.SSL_ALLOW_SAN_CHANGES_CONFIG);
    }

    @Override
    public @Nullable KeyStore keystore() {
        return engines().keystore();
    }

    @Override
    public @Nullable KeyStore truststore() {
        return engines().truststore();
    }

    /** Does nothing: new connections may still use the stores. */
    @Override
    public void close() {}
}
