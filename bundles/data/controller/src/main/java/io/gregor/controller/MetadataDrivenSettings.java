package io.gregor.controller;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.Configurations;
import java.util.Set;
import org.apache.kafka.server.config.ReplicationConfigs;
import org.apache.kafka.server.config.ServerLogConfigs;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;

/**
 * Declares as dynamic the settings that the quorum controller reads from the metadata whenever it needs them. A change
 * needs no further action. Immutable.
 */
@Component(configurationPid = Configurations.CONTROLLER, configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class MetadataDrivenSettings implements NodeReconfigurable {
    private static final Set<String> KEYS = Set.of(
            ReplicationConfigs.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, ServerLogConfigs.MIN_IN_SYNC_REPLICAS_CONFIG);

    @Override
    public boolean owns(String key) {
        return KEYS.contains(key);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        return PreparedChange.of(() -> {});
    }
}
