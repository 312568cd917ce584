package io.gregor.security.sasl;

import io.gregor.api.security.Authenticators;
import io.gregor.api.security.ListenerAuthenticator;
import io.gregor.api.security.ListenerSecurity;
import io.gregor.api.security.SaslMechanism;
import io.gregor.internal.plugin.BundleUse;
import io.gregor.internal.plugin.ServingState;
import io.gregor.security.sasl.internal.ListenerSasl;
import io.gregor.security.sasl.internal.MechanismService;
import io.gregor.security.sasl.internal.MechanismServices;
import io.gregor.security.sasl.internal.Mechanisms;
import io.gregor.shared.services.RankedServices;
import java.util.Map;
import org.apache.kafka.security.CredentialProvider;
import org.osgi.framework.Bundle;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The authenticator of SASL_PLAINTEXT and SASL_SSL: Kafka's own, with the mechanisms that a listener names, also those of
 * plugins. Shared: any thread.
 */
@Component(property = Authenticators.AUTHENTICATOR + "=" + Authenticators.SASL)
public final class SaslAuthenticators implements Authenticators, BundleUse {
    private static final Logger LOGGER = LoggerFactory.getLogger(SaslAuthenticators.class);

    private final CredentialProvider credentials;
    private final RankedServices<MechanismService> ranked = new RankedServices<>();
    private final MechanismServices services = new MechanismServices();

    private volatile boolean isStopped;

    /** The SCRAM mechanisms look up users and delegation tokens in these credentials. */
    @Activate
    public SaslAuthenticators(@Reference CredentialProvider credentials) {
        this.credentials = credentials;
    }

    @Deactivate
    void stop() {
        isStopped = true;
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindMechanism(SaslMechanism mechanism, ServiceReference<SaslMechanism> reference) {
        Bundle plugin = reference.getBundle();
        if (plugin == null) {
            return;
        }
        try {
            ranked.add(asKey(reference), new MechanismService(mechanism, plugin.getBundleId()));
            publish();
        } catch (RuntimeException | LinkageError refused) {
            LOGGER.error(
                    "a plugin's SASL mechanism is not used: plugin={} reason={}",
                    plugin.getSymbolicName(),
                    refused.getMessage());
        }
    }

    /** Listeners keep their authenticator after this component has stopped, and with it the mechanisms. */
    void unbindMechanism(ServiceReference<SaslMechanism> reference) {
        if (!isStopped) {
            ranked.remove(asKey(reference));
            publish();
        }
    }

    private synchronized void publish() {
        services.services(ranked.all());
    }

    @SuppressWarnings("unchecked") // the ranking only compares references, and gets no service from them
    private static ServiceReference<MechanismService> asKey(ServiceReference<?> reference) {
        return (ServiceReference<MechanismService>) reference;
    }

    @Override
    public ListenerAuthenticator forListener(ListenerSecurity security) {
        return new ListenerSasl(security, Mechanisms.of(security, credentials, services));
    }

    @Override
    public long inUse(long bundleId) {
        return services.logins(bundleId);
    }

    @Override
    public void servingStates(Map<Long, ServingState> states) {
        services.servingStates(states);
    }
}
