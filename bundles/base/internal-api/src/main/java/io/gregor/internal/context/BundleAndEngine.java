package io.gregor.internal.context;

import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The context class loader of a deployed bundle: the bundle's own, and then the engine's. Kafka's clients load classes
 * of both by name, and no bundle imports all that they need. Immutable.
 */
final class BundleAndEngine extends ClassLoader {
    private static final ClassLoader ENGINE = Utils.class.getClassLoader();

    static {
        registerAsParallelCapable();
    }

    BundleAndEngine(String name, ClassLoader bundle) {
        super(name, bundle);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        return ENGINE.loadClass(name);
    }

    @Override
    protected @Nullable URL findResource(String name) {
        return ENGINE.getResource(name);
    }

    @Override
    protected Enumeration<URL> findResources(String name) throws IOException {
        return ENGINE.getResources(name);
    }
}
