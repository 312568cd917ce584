package io.gregor.plugins.internal.deploy;

import io.gregor.plugins.internal.switching.BundleFiles;
import io.gregor.plugins.internal.switching.Imports;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;

/**
 * Deploys a plugin again that was bound to a library whose successor already lay in {@code deploy/}. Files that come together
 * are reported one by one, in any order. Owned by the deployer thread.
 */
final class EarlyImporters {
    private final Collection<PluginVersions> versions;
    private final Consumer<Path> deploy;

    /** The libraries whose importers are being deployed. Two that import from each other would otherwise take turns for ever. */
    private final Set<Path> following = new HashSet<>();

    EarlyImporters(Collection<PluginVersions> versions, Consumer<Path> deploy) {
        this.versions = versions;
        this.deploy = deploy;
    }

    /** Follows a version that has just arrived, if it serves. Its file was changed at this time. */
    void follow(PluginVersions all, PluginBundle library, long changedNs) {
        Bundle next = library.bundle();
        if (next == null || all.serving() != library || !following.add(library.file())) {
            return;
        }
        try {
            versions.stream()
                    .flatMap(others -> Stream.ofNullable(others.serving()))
                    .filter(one -> !one.isOverwritten() && !following.contains(one.file()))
                    .filter(one -> isEarly(one, next, changedNs))
                    .map(PluginBundle::file)
                    .toList()
                    .forEach(deploy);
        } finally {
            following.remove(library.file());
        }
    }

    private static boolean isEarly(PluginBundle plugin, Bundle next, long changedNs) {
        Bundle importer = plugin.bundle();
        Path copy = BundleFiles.jar(importer).orElse(null);
        try {
            return importer != null
                    && copy != null
                    && Files.getLastModifiedTime(copy).to(TimeUnit.NANOSECONDS) > changedNs
                    && Imports.wouldMove(importer, next);
        } catch (IOException uninstalled) {
            return false;
        }
    }
}
