package io.gregor.controller;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.Configurations;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.TopicDefaultKeys;
import java.util.Map;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/**
 * Holds the current defaults for topic configs, which are validated together with a topic's overrides. Kafka's
 * controller reads the unclean leader election and minimum ISR settings from the metadata itself. Shared: any thread;
 * changes arrive on the reconfiguration thread.
 */
@Component(
        configurationPid = Configurations.CONTROLLER,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        immediate = true,
        service = {NodeReconfigurable.class, LiveTopicDefaults.class},
        property = "role=controller")
public final class LiveTopicDefaults implements NodeReconfigurable {
    private volatile Map<String, Object> current;

    /** Starts with the values of the startup configuration. */
    @Activate
    public LiveTopicDefaults(@Reference NodeConfig start) {
        current = start.topicDefaults();
    }

    /** Returns the defaults by topic config name. */
    public Map<String, Object> current() {
        return current;
    }

    @Override
    public boolean owns(String key) {
        return TopicDefaultKeys.contains(key);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        Map<String, Object> after = change.after().topicDefaults();
        new LogConfig(after);
        return PreparedChange.of(() -> current = after);
    }
}
