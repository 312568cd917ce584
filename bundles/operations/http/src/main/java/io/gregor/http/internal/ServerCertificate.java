package io.gregor.http.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.pem.PemSslEngineFactory;
import io.gregor.shared.pem.StoreStamp;
import io.gregor.shared.secrets.SecretValues;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS settings of the https listeners. A new connection reloads the stores if their files have changed, so no timer
 * is needed. Shared: any thread.
 */
final class ServerCertificate {
    static final String PREFIX = "listener.name.https.";

    private static final Logger LOGGER = LoggerFactory.getLogger(ServerCertificate.class);

    private final Map<String, Object> settings;
    private final SecretValues secrets;

    @GuardedBy("this")
    private StoreStamp tried;

    private volatile PemSslEngineFactory engines;

    /**
     * Loads the stores of {@code ssl.*}, or of these keys with {@link #PREFIX}.
     *
     * @throws ConfigException with the reason
     */
    ServerCertificate(NodeConfig config) {
        settings = new HashMap<>(config.values().valuesWithPrefixOverride(PREFIX));
        // Browsers and probes have no certificate, whatever the Kafka listeners demand.
        if (!config.values().originals().containsKey(PREFIX + BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG)) {
            settings.put(BrokerSecurityConfigs.SSL_CLIENT_AUTH_CONFIG, "none");
        }
        secrets = SecretValues.of(config);
        tried = StoreStamp.of(settings);
        engines = load();
    }

    private PemSslEngineFactory load() {
        PemSslEngineFactory loaded = new PemSslEngineFactory();
        try {
            loaded.configure(settings);
        } catch (RuntimeException fault) {
            Throwable cause = fault.getCause();
            throw new ConfigException(
                    secrets.hiddenIn(fault.getMessage() + (cause == null ? "" : ": " + cause.getMessage())));
        }
        if (loaded.keystore() == null) {
            throw new ConfigException("there is no certificate, set " + PREFIX + "ssl.keystore.location");
        }
        return loaded;
    }

    SSLEngine engine() {
        if (isNew(StoreStamp.of(settings))) {
            try {
                engines = load();
                LOGGER.info("the https listeners have reloaded their certificate");
            } catch (ConfigException broken) {
                LOGGER.warn("the https listeners keep their previous certificate: {}", broken.getMessage());
            }
        }
        return engines.createServerSslEngine(null, -1);
    }

    private synchronized boolean isNew(StoreStamp now) {
        boolean isNew = !now.equals(tried);
        tried = now;
        return isNew;
    }
}
