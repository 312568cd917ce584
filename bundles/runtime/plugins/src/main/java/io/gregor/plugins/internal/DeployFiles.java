package io.gregor.plugins.internal;

import io.gregor.internal.resident.plugins.PluginsState.FileChange;
import io.gregor.internal.resident.plugins.PluginsState.Reports;
import io.gregor.plugins.internal.cfg.CfgFile;
import io.gregor.shared.properties.DeployFolder;
import java.io.File;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.felix.fileinstall.ArtifactInstaller;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues what FileInstall reports, also while no deployer runs. It must stay registered: FileInstall would otherwise
 * install new jars by itself, unchecked. Shared: any thread.
 */
public record DeployFiles(Reports reports) implements ArtifactInstaller {
    private static final Logger LOGGER = LoggerFactory.getLogger(DeployFiles.class);

    /** Notes, hidden files, copies in the making, jars that were put aside, and what editors write during a save. */
    private static final Pattern EXPECTED = Pattern.compile(
            "(?is)README.*|[.#].*|\\d+|.*(~|___|\\.(removed|tmp|part|new|old|bak|disabled|orig|save|sw.))");

    /** Takes every file, or FileInstall would give a {@code .cfg} file to Configuration Admin unchecked. */
    @Override
    public boolean canHandle(File artifact) {
        return true;
    }

    @Override
    public void install(File artifact) {
        update(artifact);
    }

    @Override
    public void update(File artifact) {
        String name = artifact.getName();
        boolean isPlugin = artifact.isDirectory()
                ? DeployFolder.isPluginFolder(name)
                : name.endsWith(".jar") || DeployFolder.isSource(artifact.toPath());
        if (isPlugin) {
            report(new FileChange(artifact.toPath(), false));
        } else if (CfgFile.isName(name)) {
            Objects.requireNonNull(reports.onAdded().get()).run(); // the deployer looks at all of them itself
        } else if (artifact.isFile()) {
            advice(name).ifPresent(advice -> LOGGER.warn("file in deploy/ is ignored: file={}; {}", artifact, advice));
        }
    }

    /** What to do with a file that is no plugin; empty if nobody expects it to have an effect. */
    static Optional<String> advice(String name) {
        if (EXPECTED.matcher(name).matches()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
                    case "cfg", "config", "json", "properties" ->
                        "only a file named PID.cfg configures a plugin: rename it, or give the node's own keys to"
                                + " config:set; a file that a plugin for Kafka reads belongs into"
                                + " that plugin's folder";
                    case "zip", "gz", "tgz", "tar", "kar", "esa" ->
                        "the node unpacks no archive: copy the jars in it, or their folder, into deploy/";
                    default -> "a plugin is a file whose name ends in .jar or .java, or a folder with jars";
                });
    }

    @Override
    public void uninstall(File artifact) {
        report(new FileChange(artifact.toPath(), true));
    }

    private void report(FileChange change) {
        reports.pending().add(change);
        Objects.requireNonNull(reports.onAdded().get()).run();
    }
}
