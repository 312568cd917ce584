package io.gregor.internal.plugin;

import io.gregor.internal.node.SecretValues;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.osgi.framework.ServiceReference;

/**
 * A Kafka configuration key whose value names a class. The {@code plugins} bundle instantiates the class and registers
 * it with the property {@link #KEY}, so other bundles deal only with services. Immutable.
 *
 * @param key such as {@code authorizer.class.name}
 * @param className its value; empty if it has none
 */
public record NamedService(String key, String className) {
    /** Service property: the key that names the class. It is absent if a plugin registered the service itself. */
    public static final String KEY = "gregor.config.key";

    /** A service is configured once, although each version of its user binds it. */
    private static final Map<ServiceReference<?>, WeakReference<Configurable>> CONFIGURED =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** Reads a key from a configuration. */
    public static NamedService of(AbstractKafkaConfig config, String key) {
        Object value = config.values().get(key);
        if (value instanceof Class<?> named) {
            return new NamedService(key, named.getName());
        }
        return new NamedService(key, value == null ? "" : String.valueOf(value).strip());
    }

    /** Whether the key names a class, so that a service is required. */
    public boolean isConfigured() {
        return !className.isEmpty();
    }

    /**
     * Configures a service that a plugin registered itself, as Kafka configures the classes that it instantiates. A
     * service that was created for a key is already configured.
     *
     * @throws RuntimeException if the service throws it
     */
    public static void configure(ServiceReference<?> reference, Configurable service, AbstractKafkaConfig config) {
        WeakReference<Configurable> known = CONFIGURED.get(reference);
        if (reference.getProperty(KEY) == null && (known == null || known.get() != service)) {
            SecretValues.of(config.originals(), key -> false).run(() -> service.configure(config.originals()));
            CONFIGURED.put(reference, new WeakReference<>(service));
        }
    }

    @Override
    public String toString() {
        return key + "=" + className;
    }
}
