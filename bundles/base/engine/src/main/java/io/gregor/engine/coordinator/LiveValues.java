package io.gregor.engine.coordinator;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * A configuration whose values can be replaced. A coordinator keeps the configuration object that it was built with,
 * and reads dynamic settings from it on each use. Shared: any thread.
 */
public final class LiveValues extends AbstractConfig {
    private volatile AbstractConfig latest;
    private volatile Map<String, ?> values;

    /** Starts with these values. */
    public LiveValues(AbstractConfig start) {
        super(new ConfigDef(), Map.of(), false);
        latest = start;
        values = new HashMap<>(start.values());
    }

    /** Puts the given values into effect. */
    public void change(AbstractConfig now) {
        latest = now;
        values = new HashMap<>(now.values());
    }

    @Override
    protected Object get(String key) {
        Map<String, ?> present = values;
        if (!present.containsKey(key)) {
            throw new ConfigException("key=" + key + " is not known");
        }
        return present.get(key);
    }

    @Override
    public Map<String, Object> originals() {
        return latest.originals();
    }
}
