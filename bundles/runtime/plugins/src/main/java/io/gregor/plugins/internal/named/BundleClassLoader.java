package io.gregor.plugins.internal.named;

import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Finds classes and resources in Kafka's libraries first, and then in the given plugins in order. It fetches the
 * current list of plugins for each lookup. Shared: any thread.
 */
public final class BundleClassLoader extends ClassLoader {
    private final Supplier<List<PluginCode>> plugins;

    public BundleClassLoader(Supplier<List<PluginCode>> plugins) {
        super(Utils.class.getClassLoader());
        this.plugins = plugins;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        for (PluginCode plugin : plugins.get()) {
            try {
                return plugin.load(name);
            } catch (ClassNotFoundException notThere) {
                // Try the next plugin.
            }
        }
        throw new ClassNotFoundException(name);
    }

    @Override
    protected @Nullable URL findResource(String name) {
        try {
            Enumeration<URL> found = findResources(name);
            return found.hasMoreElements() ? found.nextElement() : null;
        } catch (IOException unreadable) {
            return null;
        }
    }

    @Override
    protected Enumeration<URL> findResources(String name) throws IOException {
        List<URL> found = new ArrayList<>();
        for (PluginCode plugin : plugins.get()) {
            found.addAll(plugin.urls(name));
        }
        return Collections.enumeration(found);
    }
}
