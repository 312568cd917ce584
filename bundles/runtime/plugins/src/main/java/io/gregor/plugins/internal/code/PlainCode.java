package io.gregor.plugins.internal.code;

import io.gregor.internal.context.PluginContext;
import io.gregor.internal.context.PluginLibraries;
import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The class loader of a plugin that was written for Kafka's class path. Shared: any thread. It searches, in this order:
 *
 * <ol>
 *   <li>the JDK, SLF4J, and the engine for the packages whose objects pass between the node and the plugin
 *   <li>the plugin's folder and jars, whose classes pass the {@link Weaver}
 *   <li>the engine's other libraries, which Kafka has in {@code libs/}
 *   <li>the imports of the plugin's bundle
 * </ol>
 *
 * <p>It is never closed: a connection or a remote storage manager may load further classes long after the plugin was
 * replaced.
 */
public final class PlainCode extends URLClassLoader implements PluginCode {
    private static final Logger LOGGER = LoggerFactory.getLogger(PlainCode.class);
    private static final ClassLoader ENGINE = Utils.class.getClassLoader();
    private static final List<String> OF_ENGINE = List.of("org.apache.kafka.", "kafka.", "com.yammer.metrics.");
    private static final String JACKSON = "com.fasterxml.jackson.";

    /**
     * The classes and files of the node's Netty. Felix lets code outside a bundle see the class path through the engine. A plugin's
     * Netty would load the node's BoringSSL a second time from there, which breaks the listeners that use it.
     */
    private static final Predicate<String> OF_NETTY =
            Pattern.compile("io[./]netty[./]|libnetty_").asPredicate();

    static {
        registerAsParallelCapable();
    }

    private final PluginCode imports;
    private final List<Path> folders;
    private final ClassFiles files = new ClassFiles();
    private final Set<String> missing = ConcurrentHashMap.newKeySet();

    /** The engine's databind would neither link with another core, nor notice annotations of another class loader. */
    private final boolean hasOwnJackson;

    /**
     * Reads the folders and jars in this order. They must stay unchanged while the loader is reachable.
     *
     * @param name the plugin's name, a space, and its version
     */
    public PlainCode(String name, List<Path> classPath, PluginCode imports) throws MalformedURLException {
        super(name, toUrls(classPath), getPlatformClassLoader());
        this.folders = classPath.stream().filter(Files::isDirectory).toList();
        this.imports = imports;
        this.hasOwnJackson = has(JACKSON + "databind.ObjectMapper");
    }

    private static URL[] toUrls(List<Path> classPath) throws MalformedURLException {
        URL[] urls = new URL[classPath.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = classPath.get(i).toUri().toURL();
        }
        return urls;
    }

    /** Called for the classes that the JDK does not have. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith("org.slf4j.")) {
            return Logger.class.getClassLoader().loadClass(name);
        }
        if (name.startsWith(Weaver.PACKAGE + ".")) {
            return PluginContext.class.getClassLoader().loadClass(name);
        }
        URL own = findResource(PluginCode.entry(name));
        Class<?> shared = own == null || isSharedWithEngine(name) ? fromEngine(name) : null;
        if (shared != null) {
            return shared;
        }
        return own == null ? imported(name) : define(name, own);
    }

    private Class<?> define(String name, URL place) throws ClassNotFoundException {
        ClassFiles.ClassFile file;
        try {
            file = files.read(place, name);
        } catch (IOException | URISyntaxException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
        String inPackage = name.substring(0, Math.max(0, name.lastIndexOf('.')));
        if (file.manifest() != null && !inPackage.isEmpty() && getDefinedPackage(inPackage) == null) {
            try {
                definePackage(inPackage, file.manifest(), file.source().getLocation());
            } catch (IllegalArgumentException definedMeanwhile) {
                // Another thread has loaded a class of this package.
            }
        }
        byte[] woven = Weaver.weave(name, file.bytes());
        return defineClass(name, woven, 0, woven.length, file.source());
    }

    /** Searches the plugin's folder, and then {@code java.library.path}. */
    @Override
    protected @Nullable String findLibrary(String name) {
        Stream<Path> ofJvm = Stream.of(
                        System.getProperty("java.library.path", "").split(File.pathSeparator))
                .map(Path::of);
        return Stream.concat(folders.stream(), ofJvm)
                .map(folder -> folder.resolve(System.mapLibraryName(name)).toAbsolutePath())
                .filter(Files::isRegularFile)
                .findFirst()
                .map(file -> PluginLibraries.loadable(file.toString()))
                .orElse(null);
    }

    private boolean isSharedWithEngine(String name) {
        return OF_ENGINE.stream().anyMatch(name::startsWith) || (!hasOwnJackson && name.startsWith(JACKSON));
    }

    private static @Nullable Class<?> fromEngine(String name) {
        try {
            return OF_NETTY.test(name) ? null : ENGINE.loadClass(name);
        } catch (ClassNotFoundException notThere) {
            return null;
        }
    }

    /**
     * Throws an exception of its own, because the framework's speaks of a bundle that the operator has not made. Logs a
     * missing class of Kafka, because Kafka's scheduled tasks end silently on a {@link LinkageError}.
     */
    private Class<?> imported(String name) throws ClassNotFoundException {
        try {
            return imports.load(name);
        } catch (ClassNotFoundException nowhere) {
            if (OF_ENGINE.stream().anyMatch(name::startsWith) && missing.add(name)) {
                LOGGER.warn(
                        "a plugin asks for a class that Kafka's libraries do not have: plugin={} class={} kafka={};"
                                + " if it fails, see docs/operate/plugins.md#troubleshooting",
                        getName(),
                        name,
                        AppInfoParser.getVersion());
            }
            throw new ClassNotFoundException(name);
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        URL own = super.getResource(name);
        return own == null && !OF_NETTY.test(name) ? ENGINE.getResource(name) : own;
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> all = new ArrayList<>(Collections.list(super.getResources(name)));
        if (!OF_NETTY.test(name)) {
            all.addAll(Collections.list(ENGINE.getResources(name)));
        }
        return Collections.enumeration(all);
    }

    @Override
    public boolean has(String className) {
        return findResource(PluginCode.entry(className)) != null;
    }

    @Override
    public Class<?> load(String className) throws ClassNotFoundException {
        if (!has(className)) {
            throw new ClassNotFoundException(className);
        }
        return loadClass(className);
    }

    @Override
    public List<URL> urls(String name) throws IOException {
        return Collections.list(findResources(name));
    }
}
