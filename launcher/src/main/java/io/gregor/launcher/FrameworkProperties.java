package io.gregor.launcher;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.osgi.framework.Constants;

/** The framework's configuration, which bundles can also read with {@code BundleContext.getProperty}. */
final class FrameworkProperties {
    /**
     * How long one component waits for another to be activated; the default of 5 s is short for a machine under load.
     */
    private static final String SLOWEST_ACTIVATION_MS = "60000";

    private static final String LAST_START_LEVEL = "99";

    private static final String DEPLOY_POLL_MS = "250";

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
        properties.put(Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, String.join(",", classPathPackages()));
        properties.put("ds.lock.timeout.milliseconds", SLOWEST_ACTIVATION_MS);
        properties.put("felix.resolver.parallelism", "1");
        watchDeploy(properties, arguments.home());
        properties.put("felix.log.level", "2");
        properties.put("felix.log.logger", new FrameworkLog());
        return properties;
    }

    /** Has FileInstall report files and folders to the {@code plugins} bundle: once at its start, then by polling. */
    private static void watchDeploy(Map<String, Object> properties, Path home) {
        properties.put("felix.fileinstall.dir", home.resolve("deploy").toString());
        properties.put("felix.fileinstall.poll", DEPLOY_POLL_MS);
        properties.put("felix.fileinstall.noInitialDelay", "true");
        // The only mode that reports a folder as a whole. The jar that it makes of it is not used.
        properties.put("felix.fileinstall.subdir.mode", "jar");
        properties.put(
                "felix.fileinstall.tmpdir", home.resolve("run/tmp/fileinstall").toString());
        // With NIO2, file events are not filtered when a file replaces one that existed at startup.
        properties.put("felix.fileinstall.disableNio2", "true");
        properties.put("felix.fileinstall.enableConfigSave", "false");
        properties.put("felix.fileinstall.log.level", "2");
    }

    /**
     * The packages that bundles import from the class path, so that logging outlives every bundle. Kafka's libraries
     * import SLF4J 1.7 and ours import 2.0; version 2.0 serves both. Logback is exported for changing log levels at run
     * time.
     */
    private static List<String> classPathPackages() {
        List<String> packages = new ArrayList<>(
                List.of("org.osgi.service.log;version=\"1.5.0\"", "ch.qos.logback.classic;version=\"1.5.37\""));
        for (String version : List.of("1.7.36", "2.0.17")) {
            for (String name : List.of("org.slf4j", "org.slf4j.event", "org.slf4j.helpers", "org.slf4j.spi")) {
                packages.add(name + ";version=\"" + version + "\"");
            }
        }
        return packages;
    }
}
