package io.gregor.plugins.internal.code;

import java.io.IOException;
import java.net.URL;
import java.util.List;

/** The classes and resources of one version of a plugin. Shared: any thread. */
public interface PluginCode {
    /** Whether the class is in the plugin's own jars. Loads nothing. */
    boolean has(String className);

    /** Loads a class without initializing it. */
    Class<?> load(String className) throws ClassNotFoundException;

    /** The resources of this name; empty if there is none. */
    List<URL> urls(String name) throws IOException;

    /** The name of a class in a jar. */
    static String entry(String className) {
        return className.replace('.', '/') + ".class";
    }
}
