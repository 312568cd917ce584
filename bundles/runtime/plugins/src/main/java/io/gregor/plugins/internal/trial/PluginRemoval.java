package io.gregor.plugins.internal.trial;

import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.rollout.Candidate;
import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.common.utils.Utils;

/**
 * The removal of all versions of a plugin in a rollout. Nothing is tried. Nodes have different earlier versions, so the
 * removal of only the live one would leave them different. Shared: any thread.
 *
 * @param action runs {@link #remove} on the deployer thread
 * @param notes filled by the action
 */
record PluginRemoval(String effect, Runnable action, Map<String, String> notes) implements Candidate {
    static Change change(String name) {
        return new Change(
                RolloutKind.PLUGIN,
                "removal of " + name,
                Map.of(Change.SUBJECT, name, Change.DIGEST, RolloutKind.REMOVAL));
    }

    /** The versions that have a file, the serving one last, so that no other takes its place during a removal. */
    static List<PluginBundle> versions(Deployment deployment, String name) {
        PluginBundle serving = deployment.serving(name);
        return deployment.shown().stream()
                .filter(one -> one.name().equals(name) && one.state() != Plugins.State.LEAVING)
                .sorted(Comparator.comparing(
                        one -> serving != null && one.file().equals(serving.file())))
                .toList();
    }

    /** Renames the files, and deletes none. */
    static void remove(Deployment deployment, String name, String who) throws IOException {
        for (PluginBundle version : versions(deployment, name)) {
            if (Files.exists(version.file())) {
                Utils.atomicMoveWithFallback(version.file(), PluginFolder.removedName(version.file()));
            }
            version.requestedBy(who);
            deployment.gone(version.file());
        }
    }

    @Override
    public boolean isNeeded() {
        return false;
    }

    @Override
    public void begin() {}

    @Override
    public String fault() {
        return "";
    }

    @Override
    public OptionalLong uses() {
        return OptionalLong.empty();
    }

    @Override
    public void keep() {
        action.run();
    }

    @Override
    public void close() {}
}
