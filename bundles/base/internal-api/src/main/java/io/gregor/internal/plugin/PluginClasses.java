package io.gregor.internal.plugin;

import java.net.URLClassLoader;

/**
 * Finds the classes that the configuration names: in Kafka's libraries first, then in the bundles of {@code deploy/},
 * newest version first. The {@code plugins} bundle registers this service before the node reads its configuration.
 * Shared: any thread.
 */
public interface PluginClasses {
    /**
     * A loader that searches the current bundles; never null. As the context class loader, it lets Kafka's
     * configuration parser find the classes of plugins.
     */
    ClassLoader loader();

    /**
     * The context class loader for code of this class. A plain jar gets its own, which sees Kafka's libraries and no
     * other plugin. A bundle's own sees only its imports, so it gets {@code otherwise}.
     */
    static ClassLoader contextFor(Class<?> type, ClassLoader otherwise) {
        return type.getClassLoader() instanceof URLClassLoader own ? own : otherwise;
    }
}
