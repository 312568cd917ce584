package kafka.utils;

import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * Typed access to properties, with the public methods of Kafka's class that have no Scala type in their signature. A
 * getter throws {@link IllegalArgumentException} for a malformed value, and for a missing one if it has no default.
 * Shared: any thread.
 */
public class VerifiableProperties {
    private final Properties props;
    private final Set<String> read = ConcurrentHashMap.newKeySet();

    public VerifiableProperties(Properties props) {
        this.props = props;
    }

    public VerifiableProperties() {
        this(new Properties());
    }

    /** Copies the map. */
    public static VerifiableProperties apply(Map<String, Object> values) {
        Properties copy = new Properties();
        copy.putAll(values);
        return new VerifiableProperties(copy);
    }

    public Properties props() {
        return props;
    }

    public boolean containsKey(String name) {
        return props.containsKey(name);
    }

    /** The trimmed value; null if there is none. */
    public String getProperty(String name) {
        read.add(name);
        String value = props.getProperty(name);
        return value == null ? null : value.trim();
    }

    public String getString(String name) {
        if (!containsKey(name)) {
            throw new IllegalArgumentException(name + " must be set");
        }
        return getProperty(name);
    }

    public String getString(String name, String otherwise) {
        return containsKey(name) ? getProperty(name) : otherwise;
    }

    public short getShort(String name, short otherwise) {
        return containsKey(name) ? Short.parseShort(getProperty(name)) : otherwise;
    }

    public int getInt(String name) {
        return Integer.parseInt(getString(name));
    }

    public int getInt(String name, int otherwise) {
        return containsKey(name) ? getInt(name) : otherwise;
    }

    public long getLong(String name) {
        return Long.parseLong(getString(name));
    }

    public long getLong(String name, long otherwise) {
        return containsKey(name) ? getLong(name) : otherwise;
    }

    public double getDouble(String name) {
        return Double.parseDouble(getString(name));
    }

    public double getDouble(String name, double otherwise) {
        return containsKey(name) ? getDouble(name) : otherwise;
    }

    public boolean getBoolean(String name) {
        String value = getString(name);
        if (!"true".equalsIgnoreCase(value) && !"false".equalsIgnoreCase(value)) {
            throw new IllegalArgumentException(name + " must be true or false");
        }
        return Boolean.parseBoolean(value);
    }

    public boolean getBoolean(String name, boolean otherwise) {
        return containsKey(name) ? getBoolean(name) : otherwise;
    }

    /** Logs the keys that were not read. */
    public void verify() {
        Set<String> unread = new TreeSet<>(props.stringPropertyNames());
        unread.removeAll(read);
        LoggerFactory.getLogger(VerifiableProperties.class).info("properties were not read: keys={}", unread);
    }

    /** The keys only, because values can be secrets. */
    @Override
    public String toString() {
        return Collections.list(props.keys()).toString();
    }
}
