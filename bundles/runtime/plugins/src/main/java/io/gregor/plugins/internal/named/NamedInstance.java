package io.gregor.plugins.internal.named;

import io.gregor.internal.node.EngineThread;
import io.gregor.internal.plugin.PluginClasses;
import io.gregor.internal.resident.plugins.NamedInstancesState.Instance;
import io.gregor.shared.plugin.NamedService;
import io.gregor.shared.secrets.SecretValues;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.function.Supplier;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;

/**
 * A configured instance of a class that a configuration key names. It is a service from {@link #register} until
 * {@link #unregister}. Owned by {@code NamedServices}.
 *
 * @param <T> the interface
 */
final class NamedInstance<T extends Configurable> {
    private final NamedService named;
    private final Class<T> type;
    private final T instance;
    private @Nullable ServiceRegistration<?> registration;

    private NamedInstance(NamedService named, Class<T> type, T instance) {
        this.named = named;
        this.type = type;
        this.instance = instance;
    }

    /** The instance that a previous version of this bundle has made and registered; null if there is none. */
    static <T extends Configurable> @Nullable NamedInstance<T> of(NamedService named, Class<T> type, Instance left) {
        Object instance = left.instance();
        if (instance == null) {
            return null;
        }
        NamedInstance<T> taken = new NamedInstance<>(named, type, type.cast(instance));
        taken.registration = left.registration();
        return taken;
    }

    Instance state() {
        return new Instance(named.key(), named.className(), instance, registration);
    }

    /**
     * Loads the named class without initializing it.
     *
     * @throws ConfigException with key, value, and the reason
     */
    static <T> Class<? extends T> load(NamedService named, Class<T> type, ClassLoader loader) {
        try {
            Class<?> found = Class.forName(named.className(), false, loader);
            if (!type.isAssignableFrom(found)) {
                throw new ConfigException(named + " must implement " + type.getName());
            }
            return found.asSubclass(type);
        } catch (ClassNotFoundException nowhere) {
            throw new ConfigException(named + " is neither a class of Kafka's libraries nor of a plugin in deploy/");
        } catch (LinkageError fault) {
            throw unusable(named, fault);
        }
    }

    /**
     * Instantiates and configures the class.
     *
     * @throws ConfigException with key, value, and the reason
     */
    static <T extends Configurable> NamedInstance<T> make(
            NamedService named, Class<T> type, Class<? extends T> found, Map<String, ?> values, ClassLoader loader) {
        return call(named, found, loader, () -> {
            NamedInstance<T> made = new NamedInstance<>(named, type, Utils.newInstance(found));
            try {
                SecretValues.of(values, key -> false).run(() -> made.instance.configure(values));
            } catch (RuntimeException | LinkageError fault) {
                made.close();
                throw fault;
            }
            return made;
        });
    }

    /**
     * Runs code of a named class, with the context class loader that it expects.
     *
     * @throws ConfigException with key, value, and the reason
     */
    static <R> R call(NamedService named, Class<?> found, ClassLoader loader, Supplier<R> code) {
        try {
            return EngineThread.call(PluginClasses.contextFor(found, loader), code);
        } catch (RuntimeException | LinkageError | ServiceConfigurationError fault) {
            throw unusable(named, fault);
        }
    }

    private static ConfigException unusable(NamedService named, Throwable fault) {
        ConfigException refused = new ConfigException(named + " cannot be used: " + LoadFailure.reason(fault));
        refused.initCause(fault);
        return refused;
    }

    Class<? extends T> type() {
        return instance.getClass().asSubclass(type);
    }

    void register(BundleContext context) {
        registration = context.registerService(
                type, instance, FrameworkUtil.asDictionary(Map.of(NamedService.KEY, named.key())));
    }

    /** Returns after all users have unbound the service. It is up to them to wait for calls in progress. */
    void unregister() {
        ServiceRegistration<?> registered = registration;
        registration = null;
        if (registered != null) {
            registered.unregister();
        }
    }

    /** Closes an instance that is not registered. */
    void close() {
        if (instance instanceof AutoCloseable closing) {
            Utils.closeQuietly(closing, named.toString());
        }
    }
}
