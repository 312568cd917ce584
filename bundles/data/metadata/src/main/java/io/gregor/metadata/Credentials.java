package io.gregor.metadata;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.resident.metadata.CredentialsState;
import io.gregor.shared.services.ServiceRegistrations;
import java.util.List;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCache;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.metadata.publisher.DelegationTokenPublisher;
import org.apache.kafka.metadata.publisher.ScramPublisher;
import org.apache.kafka.security.CredentialProvider;
import org.apache.kafka.security.DelegationTokenManager;
import org.apache.kafka.server.config.DelegationTokenManagerConfigs;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Holds the SCRAM credentials and delegation tokens of the metadata. Registers Kafka's CredentialProvider and
 * DelegationTokenManager as services at once; they are empty until the metadata log is read. They are in this bundle so
 * that they survive the update of a security bundle. Immutable.
 */
@Component(service = Credentials.class, immediate = true)
public final class Credentials {
    private static final String NODE_TYPE = "node";

    private final ServiceRegistrations services;
    private final Slot<CredentialsState> slot;
    private final CredentialsState state;

    /** Registers both services. */
    @Activate
    public Credentials(
            BundleContext context,
            @Reference Handover handover,
            @Reference NodeConfig config,
            @Reference CountedHealth health) {
        this.slot = handover.slot(CredentialsState.class);
        state = slot.left().orElseGet(() -> empty(config, health));
        slot.taken();
        services = new ServiceRegistrations(context);
        services.add(CredentialProvider.class, state.provider());
        services.add(DelegationTokenManager.class, state.tokens());
    }

    private static CredentialsState empty(NodeConfig config, CountedHealth health) {
        DelegationTokenCache tokens = new DelegationTokenCache(ScramMechanism.mechanismNames());
        CredentialProvider provider = new CredentialProvider(ScramMechanism.mechanismNames(), tokens);
        DelegationTokenManager manager =
                new DelegationTokenManager(new DelegationTokenManagerConfigs(config.values()), tokens);
        return new CredentialsState(
                provider,
                manager,
                List.of(
                        new ScramPublisher(config.nodeId(), health.publishing(), NODE_TYPE, provider),
                        new DelegationTokenPublisher(config.nodeId(), health.publishing(), NODE_TYPE, manager)));
    }

    /** Returns the publishers that update both services. They must run before any publisher that admits clients. */
    List<MetadataPublisher> publishers() {
        return state.publishers();
    }

    /** Unregisters both services. */
    @Deactivate
    void deactivate() {
        services.close();
        slot.leave(state);
    }
}
