package io.gregor.plugins.internal.trial;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.rollout.Change;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.shared.properties.DeployFolder;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notes what a rollout replaces on this node, and finds that again to take the rollout back. Owned by the deployer thread. */
record RolloutUndo(Deployment deployment, RolledOutPlugins rolledOut, ReplacedPlugins replaced) {
    private static final Logger LOGGER = LoggerFactory.getLogger(RolledOutPlugins.class);

    /** The digest of a version that could not be kept. */
    private static final String LOST = "lost";

    /**
     * Keeps the serving version of a plugin before a change replaces it, and returns the notes for the journal.
     *
     * @param next null for a removal
     */
    Map<String, String> note(String name, @Nullable Path next, Change change) throws IOException {
        return Map.of(
                EntryContext.PLUGIN,
                name,
                EntryContext.REPLACED,
                keepServing(name),
                EntryContext.BROUGHT,
                next == null ? "" : PluginFiles.digest(next),
                EntryContext.UNDONE_ROLLOUT,
                change.content().getOrDefault(EntryContext.UNDONE_ROLLOUT, ""));
    }

    /** A full disk must not keep a bad plugin from being removed. */
    private String keepServing(String name) {
        PluginBundle serving = deployment.serving(name);
        if (serving == null || serving.isStock()) {
            return "";
        }
        try {
            return replaced.add(
                    name,
                    DeployFolder.copyName(serving.file()),
                    deployment.parts().intake().sources().contentOf(serving.file(), serving.version()));
        } catch (IOException fault) {
            LOGGER.error(
                    "change:undo on this node cannot restore plugin={}: reason={}; check the disk of the home",
                    serving,
                    fault.toString());
            return LOST;
        }
    }

    /** Returns what served before the rollout with these notes; empty if nothing did. */
    Optional<Path> previous(EntryContext notes) throws RefusedChangeException, IOException {
        String name = notes.note(EntryContext.PLUGIN);
        if (!rolledOut.lastDigest(name).equals(notes.note(EntryContext.BROUGHT))) {
            throw new RefusedChangeException(
                    "plugin=" + name + " was rolled out or removed again since",
                    "take the later change back first, change:list " + name + " shows it");
        }
        String digest = notes.note(EntryContext.REPLACED);
        if (digest.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(replaced.find(name, digest)
                .orElseThrow(() -> new RefusedChangeException(
                        "rolled-out/ no longer has the version of plugin=" + name + " from before that rollout",
                        "bring its file back with plugin:rollout")));
    }

    /** Marks a change as the undo of the rollout that the notes name. */
    static Change marked(Change change, EntryContext notes) {
        Map<String, String> content = new HashMap<>(change.content());
        content.put(EntryContext.UNDONE_ROLLOUT, notes.note(EntryContext.UNDONE_ROLLOUT));
        return new Change(change.kind(), change.title(), content);
    }
}
