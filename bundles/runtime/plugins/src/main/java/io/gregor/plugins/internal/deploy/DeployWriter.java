package io.gregor.plugins.internal.deploy;

import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Requester;
import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.shared.properties.DeployFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** Puts into {@code deploy/} what trials and rollouts bring, and renames what they take away. Owned by the deployer thread. */
public final class DeployWriter {
    private final Deployment deployment;
    private final Path directory;
    private final Map<String, PluginVersions> byName;
    private final VersionSelector selector;
    private final FileArrivals arrivals;
    private final KeptJars kept;
    private final ServingOrder order;
    private List<PluginBundle> coming = List.of();

    DeployWriter(
            Deployment deployment,
            Path directory,
            Map<String, PluginVersions> byName,
            VersionSelector selector,
            FileArrivals arrivals,
            KeptJars kept,
            ServingOrder order) {
        this.deployment = deployment;
        this.directory = directory;
        this.byName = byName;
        this.selector = selector;
        this.arrivals = arrivals;
        this.kept = kept;
        this.order = order;
    }

    /** The file of this name in {@code deploy/}. It may not exist. */
    public Path file(String name) {
        return directory.resolve(name);
    }

    /** Returns where the jar of this plugin goes, or refuses if it cannot go there. */
    public Path placeOf(String name, Path jar) throws RefusedChangeException, IOException {
        deployment.parts().intake().checkDirectory(PluginFolder.createDeploy(directory));
        Path file = file(DeployFolder.copyName(jar));
        for (PluginVersions others : byName.values()) {
            if (!others.name().equals(name) && !others.of(file).isEmpty()) {
                throw new RefusedChangeException(
                        "another plugin has the same file name in deploy/: file=" + file.getFileName() + " plugin="
                                + others.name(),
                        "give the jar another name and try it again");
            }
        }
        return file;
    }

    /**
     * Makes a plugin on trial the live version of its name, and copies its jar into {@code deploy/} for the next start.
     *
     * @param content the checked copy of its jar
     * @throws RefusedChangeException if the jar cannot be put into {@code deploy/}; the trial then continues
     */
    public void keep(PluginBundle onTrial, Path content) throws RefusedChangeException, IOException {
        Path file = placeOf(onTrial.name(), onTrial.file());
        PluginVersions all = deployment.versionsOf(onTrial.name());
        PreparedChange classes = selector.prepareClasses(all, onTrial);
        long place;
        try {
            kept.put(content, file);
            place = order.written(file);
        } catch (IOException fault) {
            classes.undo();
            throw fault;
        }
        var _ = classes.commit();
        arrivals.forget(file);
        selector.keep(all, onTrial.keptAs(file, place));
        deployment.reconcileWithUnresolved(all);
    }

    /**
     * Instantiates the classes that the configuration takes from plugins on trial, which are about to be kept together. The caller
     * commits the result and keeps each, or undoes it, and then calls {@link #endKeeping}.
     */
    public PreparedChange beginKeeping(List<PluginBundle> onTrial) throws RefusedChangeException {
        coming = onTrial;
        List<PluginBundle> previous = onTrial.stream()
                .flatMap(one -> Stream.ofNullable(deployment.serving(one.name())))
                .toList();
        return deployment.parts().classSwitch().prepare(onTrial, previous, deployment.codeWith(onTrial.get(0)));
    }

    public void endKeeping() {
        coming = List.of();
    }

    List<PluginBundle> coming() {
        return coming;
    }

    /** Lets a copy of the serving version, which was on trial with new values, take that version's place. */
    public void keepCopy(PluginBundle onTrial) throws RefusedChangeException {
        PluginVersions all = deployment.versionsOf(onTrial.name());
        PluginBundle serving = all.serving();
        if (serving == null || !serving.version().equals(onTrial.version())) {
            throw new RefusedChangeException(
                    "plugin=" + onTrial + " was replaced or removed during its trial", "see plugin:list");
        }
        var _ = selector.prepareClasses(all, onTrial).commit();
        deployment.reconfigurer().swap(all, onTrial.keptAs(serving.file(), serving.dropOrder()));
    }

    /** Deploys a jar or folder as the latest version of its plugin. One that does not start is listed as broken. */
    public void deploy(String name, Path jar) throws RefusedChangeException, IOException {
        Path file = placeOf(name, jar);
        kept.put(jar, file);
        arrivals.written(file);
    }

    /** Writes a {@code .cfg} file, and reads it at once. The plugins get its values with the {@link Reconfigurer}'s next poll. */
    public void configure(Path content) throws RefusedChangeException, IOException {
        Path file = placeOf("", content);
        kept.put(content, file);

        deployment.parts().starts().configurations().readNow(file);
    }

    /** Renames a {@code .cfg} file, if it exists. */
    public void unconfigure(String name) throws IOException {
        setAside(file(name));
        deployment.parts().starts().configurations().readNow(file(name));
    }

    /** The versions of a plugin that could serve. The serving one is last, so that no other takes its place during a removal. */
    public List<PluginBundle> versions(String name) {
        PluginBundle serving = deployment.serving(name);
        return deployment.shown().stream()
                .filter(one -> one.name().equals(name) && one.state() != Plugins.State.LEAVING)
                .sorted(Comparator.comparing(
                        one -> serving != null && one.file().equals(serving.file())))
                .toList();
    }

    /** Removes all versions of a plugin. It renames their files, and deletes none. */
    public void remove(String name, Requester requester) throws IOException {
        for (PluginBundle version : versions(name)) {
            setAside(version.file());
            version.requestedBy(requester);
            deployment.gone(version.file());
        }
        deployment.protections().forget(name);
    }

    /** Takes one version out. Its file stays if that holds another version by now. */
    public void withdraw(PluginBundle version) throws RefusedChangeException, IOException {
        if (version.isOverwritten()) {
            PluginVersions all = deployment.versionsOf(version.name());
            all.remove(version);
            selector.reconcile(all);
        } else {
            setAside(version.file());
            deployment.gone(version.file());
        }
    }

    private static void setAside(Path file) throws IOException {
        if (Files.exists(file)) {
            Utils.atomicMoveWithFallback(file, PluginFolder.removedName(file));
        }
    }
}
