package io.gregor.replication;

import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.plugin.NamedService;
import io.gregor.shared.services.RankedServices;
import org.apache.kafka.common.replica.ReplicaSelector;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the ReplicaSelector services, whether a bundle registers them or {@code replica.selector.class} names their
 * class. Shared: any thread.
 */
@Component(
        configurationPid = Configurations.BROKER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        service = SelectorServices.class)
public final class SelectorServices {
    private static final Logger LOGGER = LoggerFactory.getLogger(SelectorServices.class);

    private final NodeConfig config;
    private final RankedServices<ReplicaSelector> selectors = new RankedServices<>();

    /** Starts without a selector. */
    @Activate
    public SelectorServices(@Reference NodeConfig config) {
        this.config = config;
    }

    /** The selector in effect; null if there is none. */
    @Nullable
    ReplicaSelector current() {
        return selectors.first();
    }

    @Reference(
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY,
            updated = "changeSelector")
    void bindSelector(ServiceReference<ReplicaSelector> reference, ReplicaSelector selector) {
        String name = selector.getClass().getName();
        try {
            NamedService.configure(reference, selector, config.values());
            selectors.add(reference, selector);
            LOGGER.info("replica selector is used: selector={}", name);
        } catch (RuntimeException | LinkageError fault) {
            LOGGER.error("replica selector is not used, since configuring it failed: selector={}", name, fault);
        }
    }

    void changeSelector(ServiceReference<ReplicaSelector> reference) {
        selectors.change(reference);
    }

    void unbindSelector(ServiceReference<ReplicaSelector> reference) {
        selectors.remove(reference);
    }
}
