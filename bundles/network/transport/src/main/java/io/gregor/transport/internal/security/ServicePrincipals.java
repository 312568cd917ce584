package io.gregor.transport.internal.security;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Delegates to a principal builder service. Kafka instantiates and configures a builder class for each connection, so
 * the service is passed in the settings. Owned by the processor thread.
 */
public final class ServicePrincipals implements KafkaPrincipalBuilder, Configurable {
    private static final String SERVICE = "gregor.principal.builder.service";

    private @Nullable KafkaPrincipalBuilder service;

    /** Returns settings that make Kafka's authenticators use this service. */
    static Map<String, Object> settings(Map<String, Object> settings, KafkaPrincipalBuilder service) {
        Map<String, Object> asking = new HashMap<>(settings);
        asking.put(BrokerSecurityConfigs.PRINCIPAL_BUILDER_CLASS_CONFIG, ServicePrincipals.class);
        asking.put(SERVICE, service);
        return asking;
    }

    @Override
    public void configure(Map<String, ?> settings) {
        service = (KafkaPrincipalBuilder) settings.get(SERVICE);
    }

    private KafkaPrincipalBuilder service() {
        return Objects.requireNonNull(service, "configured with the service");
    }

    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
        return service().build(context);
    }

    @Override
    public byte[] serialize(KafkaPrincipal principal) {
        return service().serialize(principal);
    }

    @Override
    public KafkaPrincipal deserialize(byte[] bytes) {
        return service().deserialize(bytes);
    }
}
