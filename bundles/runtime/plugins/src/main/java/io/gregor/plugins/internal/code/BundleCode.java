package io.gregor.plugins.internal.code;

import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.osgi.framework.Bundle;

/** The code of an OSGi bundle. It is empty once the bundle is uninstalled, which can happen at any time. Immutable. */
public record BundleCode(Bundle bundle) implements PluginCode {
    @Override
    public boolean has(String className) {
        try {
            return bundle.getEntry(PluginCode.entry(className)) != null;
        } catch (IllegalStateException uninstalled) {
            return false;
        }
    }

    @Override
    public Class<?> load(String className) throws ClassNotFoundException {
        try {
            return bundle.loadClass(className);
        } catch (IllegalStateException uninstalled) {
            throw new ClassNotFoundException(className, uninstalled);
        }
    }

    @Override
    public List<URL> urls(String name) throws IOException {
        try {
            Enumeration<URL> found = bundle.getResources(name);
            return found == null ? List.of() : Collections.list(found);
        } catch (IllegalStateException uninstalled) {
            return List.of();
        }
    }
}
