package io.gregor.plugins.internal.code;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.osgi.framework.Bundle;
import org.osgi.framework.wiring.BundleWiring;

/**
 * Loads the classes of a bundle of the distribution ahead of their use. After an update or a refresh of the bundle, code
 * of it that still runs could no longer load them. Any thread.
 */
public final class OwnClasses {
    private OwnClasses() {}

    /** Loads, verifies and initializes all classes of a resolved bundle. Returns those that fail, and why. */
    public static Map<String, Throwable> load(Bundle bundle) {
        ClassLinks.resolve(bundle);
        Map<String, Throwable> faults = new TreeMap<>();
        BundleWiring wiring = bundle.adapt(BundleWiring.class);
        int options = BundleWiring.LISTRESOURCES_LOCAL | BundleWiring.LISTRESOURCES_RECURSE;
        for (String file : wiring.listResources("/io/gregor", "*.class", options)) {
            String name = file.substring(0, file.lastIndexOf('.')).replace('/', '.');
            try {
                Class.forName(name, true, wiring.getClassLoader());
            } catch (ClassNotFoundException | LinkageError fault) {
                faults.put(name, Objects.requireNonNullElse(fault.getCause(), fault));
            }
        }
        return faults;
    }
}
