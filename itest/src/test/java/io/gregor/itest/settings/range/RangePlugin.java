package io.gregor.itest.settings.range;

import io.gregor.api.NodeSettings;
import io.gregor.api.TopicSettings;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** Settings of topics that depend on each other and on a setting of the node. Shared: any thread. */
public final class RangePlugin implements BundleActivator, TopicSettings {
    private volatile int ceiling;

    @Override
    public void start(BundleContext context) {
        ConfigDef keys = new ConfigDef()
                .define("range.ceiling", Type.INT, 100, Importance.LOW, "The highest max.")
                .define("range.pin", Type.PASSWORD, null, Importance.LOW, "A secret.");
        context.getService(context.getServiceReference(NodeSettings.class))
                .own("range.", keys, values -> () -> ceiling = values.getInt("range.ceiling"));
        context.registerService(TopicSettings.class, this, null);
    }

    @Override
    public void stop(BundleContext context) {}

    @Override
    public ConfigDef topicSettings() {
        return new ConfigDef()
                .define("filter.range.min", Type.INT, 0, Importance.LOW, "The least.")
                .define("filter.range.max", Type.INT, 10, Importance.LOW, "The most.")
                .define("plugin.range.tags", Type.LIST, "", Importance.LOW, "Some words.")
                .define("plugin.range.pin", Type.PASSWORD, null, Importance.LOW, "A secret.");
    }

    @Override
    public void checkTopic(String topic, AbstractConfig proposed) {
        int max = proposed.getInt("filter.range.max");
        if (max < proposed.getInt("filter.range.min") || max > ceiling) {
            throw new ConfigException("filter.range.max must be from min to " + ceiling);
        }
    }
}
