package io.gregor.groups;

import io.gregor.engine.coordinator.Assignors;
import io.gregor.engine.coordinator.LiveValues;
import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.resident.groups.GroupSettingsState;
import java.util.Optional;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.coordinator.group.GroupCoordinatorConfig;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Applies dynamic changes to the settings that Kafka's group and share coordinators can reconfigure. It starts before
 * the coordinators, so that they start with the stored values. Shared: any thread; changes come from the
 * reconfiguration thread.
 */
@Component(
        configurationPid = Configurations.BROKER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        service = {NodeReconfigurable.class, LiveGroupSettings.class},
        property = "role=broker")
public final class LiveGroupSettings implements NodeReconfigurable {
    private final Slot<GroupSettingsState> slot;
    private final Optional<GroupSettingsState> left;
    private final LiveValues values;
    private final Assignors assignors;
    private volatile NodeConfig current;

    /** Starts with the node's startup configuration. */
    @Activate
    public LiveGroupSettings(@Reference Handover handover, @Reference NodeConfig start) {
        this.slot = handover.slot(GroupSettingsState.class);
        left = slot.left();
        values = left.map(GroupSettingsState::values).orElseGet(() -> new LiveValues(start.values()));
        assignors = start.assignors();
        current = left.map(GroupSettingsState::config).orElse(start);
        slot.taken();
    }

    @Deactivate
    void stop() {
        slot.leave(new GroupSettingsState(values, current));
    }

    @Override
    public Optional<NodeConfig> inherited() {
        return left.map(state -> current);
    }

    /** Returns a view that always has the current values. */
    public AbstractConfig values() {
        return values;
    }

    @Override
    public boolean owns(String key) {
        return GroupCoordinatorConfig.RECONFIGURABLE_CONFIGS.contains(key)
                || key.equals(GroupCoordinatorConfig.OFFSETS_RETENTION_MINUTES_CONFIG)
                || ShareCoordinatorConfig.RECONFIGURABLE_CONFIGS.contains(key);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        try {
            assignors.with(change.after().values());
            new ShareCoordinatorConfig(change.after().values());
        } catch (IllegalArgumentException e) {
            throw new ConfigException(e.getMessage());
        }
        return PreparedChange.of(() -> {
            values.change(change.after().values());
            current = change.after();
        });
    }
}
