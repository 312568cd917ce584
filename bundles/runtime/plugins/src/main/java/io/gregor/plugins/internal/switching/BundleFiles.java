package io.gregor.plugins.internal.switching;

import io.gregor.shared.properties.DeployFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;

/**
 * What the node keeps in the data area of a plugin's bundle. The framework deletes it with the bundle, and an update of
 * {@code plugins} has nothing to hand over. Owned by the deployer thread.
 */
public final class BundleFiles {
    private static final String JAR = ".gregor-content.jar";

    private BundleFiles() {}

    /** Takes over the checked copy from which the bundle was installed. */
    static void keepJar(Bundle bundle, Path copy) throws IOException {
        Files.move(copy, bundle.getDataFile(JAR).toPath());
    }

    /** The bundle's jar, whatever has become of its file in {@code deploy/}. A plugin for Kafka has none. */
    public static Optional<Path> jar(@Nullable Bundle bundle) {
        return existing(bundle, JAR);
    }

    /** Notes that the bundle is installed only for the plugins that import from it. */
    public static void markRetained(Bundle bundle) throws IOException {
        Files.write(bundle.getDataFile(DeployFolder.RETAINED_MARK).toPath(), new byte[0]);
    }

    public static boolean isRetained(Bundle bundle) {
        return existing(bundle, DeployFolder.RETAINED_MARK).isPresent();
    }

    private static Optional<Path> existing(@Nullable Bundle bundle, String name) {
        return Optional.ofNullable(bundle)
                .filter(Imports::isPlugin)
                .map(installed -> installed.getDataFile(name))
                .filter(File::exists)
                .map(File::toPath);
    }
}
