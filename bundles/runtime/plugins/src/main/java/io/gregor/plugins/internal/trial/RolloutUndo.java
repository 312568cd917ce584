package io.gregor.plugins.internal.trial;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.rollout.Change;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.shared.properties.DeployFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notes what a rollout replaces on this node, and finds that again to take the rollout back. Owned by the deployer thread. */
record RolloutUndo(Deployment deployment, RolledOutPlugins rolledOut, ReplacedPlugins replaced) {
    private static final Logger LOGGER = LoggerFactory.getLogger(RolledOutPlugins.class);

    /** The digest of a version that could not be kept. */
    private static final String LOST = "lost";

    /**
     * What an undo does to one file of a rollout.
     *
     * @param previous what served before; empty if nothing did
     * @param brought the digest of what the rollout has brought; empty for a removal
     */
    record Reversal(String subject, Optional<Path> previous, String brought) {}

    /** Keeps what serves before these files replace it, and returns the notes for the journal. */
    Map<String, String> note(List<ReceivedFile> files) {
        return Map.of(
                EntryContext.PLUGIN, each(files, ReceivedFile::subject),
                EntryContext.REPLACED, each(files, this::keepServing),
                EntryContext.BROUGHT,
                        each(
                                files,
                                file -> file.isRemoval() ? "" : file.change().value(Change.DIGEST)),
                EntryContext.UNDONE_ROLLOUT, files.get(0).change().value(EntryContext.UNDONE_ROLLOUT));
    }

    private static String each(List<ReceivedFile> files, Function<ReceivedFile, String> value) {
        return files.stream().map(value).collect(Collectors.joining(EntryContext.BETWEEN_FILES));
    }

    /** A full disk must not keep a bad plugin from being removed. */
    private String keepServing(ReceivedFile next) {
        String name = next.subject();
        PluginBundle serving = deployment.serving(name);
        try {
            if (next.isCfg()) {
                return keepCfg(name, next);
            }
            return serving == null || serving.isStock()
                    ? ""
                    : replaced.add(name, DeployFolder.copyName(serving.file()), deployment.contentOf(serving));
        } catch (IOException fault) {
            LOGGER.error(
                    "change:undo on this node cannot restore plugin={}: reason={}; check the disk of the home",
                    name,
                    fault.toString());
            return LOST;
        }
    }

    /** Nodes with the same file get the same digest, because they use the same salt. */
    private String keepCfg(String name, ReceivedFile next) throws IOException {
        Path file = deployment.writer().file(name);
        if (!Files.isRegularFile(file)) {
            return "";
        }
        Optional<Path> last = rolledOut.last(name);
        if (last.isPresent() && SaltedCfg.read(last.get()).isIn(file)) {
            return replaced.add(name, name, last.get());
        }
        Path salted = next.directory().resolve("replaced");
        PluginFolder.write(salted, new SaltedCfg(PluginContent.salt(next.change()), Files.readAllBytes(file)).bytes());
        return replaced.add(name, name, salted);
    }

    /** Returns what served before the rollout with these notes. */
    List<Reversal> reversals(EntryContext notes) throws RefusedChangeException, IOException {
        List<String> names = notes.noteByFile(EntryContext.PLUGIN);
        List<Reversal> all = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            all.add(reversal(
                    names.get(i),
                    notes.noteByFile(EntryContext.REPLACED).get(i),
                    notes.noteByFile(EntryContext.BROUGHT).get(i)));
        }
        return all;
    }

    private Reversal reversal(String name, String digest, String brought) throws RefusedChangeException, IOException {
        if (!rolledOut.lastDigest(name).equals(brought)) {
            throw new RefusedChangeException(
                    "plugin=" + name + " was rolled out or removed again since",
                    "take the later change back first, change:list " + name + " shows it");
        }
        Optional<Path> previous = digest.isEmpty() ? Optional.empty() : replaced.find(name, digest);
        if (previous.isEmpty() && !digest.isEmpty()) {
            throw new RefusedChangeException(
                    "rolled-out/ no longer has the version of plugin=" + name + " from before that rollout",
                    "bring its file back with plugin:rollout");
        }
        return new Reversal(name, previous, brought);
    }
}
