package io.gregor.launcher;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.osgi.framework.Constants;

/** The framework's configuration, which bundles can also read with {@code BundleContext.getProperty}. */
final class FrameworkProperties {
    /**
     * How long one component waits for another to be activated; the default of 5 s is short for a machine under load.
     */
    private static final String SLOWEST_ACTIVATION_MS = "60000";

    private static final String LAST_START_LEVEL = "99";

    private FrameworkProperties() {}

    /** With {@code hasConsole}, the node may print its startup banner to the console. */
    static Map<String, Object> of(StartArguments arguments, Path distribution, boolean hasConsole) {
        Map<String, Object> properties = new HashMap<>();
        properties.put("gregor.console", String.valueOf(hasConsole));
        properties.put("gregor.home", arguments.home().toString());
        properties.put("gregor.dist", distribution.toString());
        properties.put("gregor.config.file", arguments.config().toString());
        for (int i = 0; i < arguments.overrides().size(); i++) {
            properties.put("gregor.override." + i, arguments.overrides().get(i));
        }
        properties.put(
                Constants.FRAMEWORK_STORAGE,
                arguments.home().resolve("run/cache").toString());
        properties.put(Constants.FRAMEWORK_STORAGE_CLEAN, Constants.FRAMEWORK_STORAGE_CLEAN_ONFIRSTINIT);
        properties.put(Constants.FRAMEWORK_BEGINNING_STARTLEVEL, LAST_START_LEVEL);
        properties.put(Constants.FRAMEWORK_BOOTDELEGATION, "sun.*");
        properties.put(Constants.FRAMEWORK_BSNVERSION, Constants.FRAMEWORK_BSNVERSION_MULTIPLE);
        properties.put(Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, classPathPackages());
        properties.put("ds.lock.timeout.milliseconds", SLOWEST_ACTIVATION_MS);
        // Configuration Admin would write the secrets of .cfg files to the disk. Memory is enough,
        // because the node ends when Configuration Admin stops.
        properties.put("felix.cm.pm", "memory");
        properties.put("felix.resolver.parallelism", "1");

        properties.put("felix.log.level", "2");
        properties.put("felix.log.logger", new FrameworkLog());
        return properties;
    }

    /**
     * The packages that bundles import from the class path, so that logging outlives every bundle. Kafka's libraries
     * import SLF4J 1.7 and ours import 2.0; version 2.0 serves both. Logback is exported for changing log levels at run
     * time. The list is a resource, because {@code gregor check} reads it too.
     */
    private static String classPathPackages() {
        try (InputStream list = FrameworkProperties.class.getResourceAsStream("class-path-packages.txt")) {
            return new String(list.readAllBytes(), StandardCharsets.UTF_8).replace("\n", "");
        } catch (IOException fault) {
            throw new StartRefusedException(
                    "the distribution is damaged: the launcher cannot be read: " + fault, fault);
        }
    }
}
