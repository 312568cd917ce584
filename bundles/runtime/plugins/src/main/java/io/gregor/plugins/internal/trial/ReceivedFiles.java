package io.gregor.plugins.internal.trial;

import io.gregor.internal.plugin.Requester;
import io.gregor.internal.rollout.Change;
import io.gregor.plugins.internal.cfg.CfgFile;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * The files of one rollout on this node, in a temporary directory. Immutable; its methods run on the deployer thread.
 *
 * @param all in the order of the command
 */
record ReceivedFiles(Deployment deployment, Path directory, List<ReceivedFile> all) implements AutoCloseable {

    /** Writes the files of a change below {@code copies}, and checks each. */
    static ReceivedFiles of(Change change, Path copies, Deployment deployment)
            throws RefusedChangeException, IOException {
        Path directory = Files.createTempDirectory(Files.createDirectories(copies), "rollout");
        List<ReceivedFile> all = new ArrayList<>();
        try {
            Set<String> taken = new HashSet<>();
            for (Change part : change.all()) {
                ReceivedFile file = ReceivedFile.of(part, directory.resolve(String.valueOf(all.size())), deployment);
                if (!taken.add(file.subject())
                        || (file.isJar() && !taken.add("/" + file.content().getFileName()))) {
                    throw new RefusedChangeException(
                            "two files have the same name, or hold the same plugin: " + part.title(), "leave one out");
                }
                all.add(file);
            }
            return new ReceivedFiles(deployment, directory, List.copyOf(all));
        } catch (RefusedChangeException | IOException | RuntimeException refused) {
            Utils.delete(directory.toFile());
            throw refused;
        }
    }

    /** The id of the rollout. */
    String rollout() {
        return all.get(0).change().value(Change.ROLLOUT);
    }

    /** The jars and folders, libraries first. */
    List<ReceivedFile> jars() {
        return all.stream()
                .filter(ReceivedFile::isJar)
                .sorted(Comparator.comparing(one -> !one.isLibrary()))
                .toList();
    }

    /** The {@code .cfg} files that are written or removed, by PID. */
    Map<String, ReceivedFile> newCfgs() {
        return all.stream()
                .filter(one -> one.isCfg() && one.isNew())
                .collect(Collectors.toMap(one -> CfgFile.pid(Path.of(one.subject())), one -> one));
    }

    /** The serving versions that these files replace or remove. */
    List<PluginBundle> superseded() {
        return all.stream()
                .filter(ReceivedFile::isNew)
                .flatMap(one -> Stream.ofNullable(deployment.serving(one.subject())))
                .toList();
    }

    /** What they do on this node. */
    String effect() {
        return all.size() == 1
                ? all.get(0).effect()
                : all.stream().map(one -> one.subject() + " " + one.effect()).collect(Collectors.joining("; "));
    }

    /** Has the journal's entries about their plugins name the rollout, until {@link #close}. */
    void announce() {
        Stream.concat(
                        all.stream().map(ReceivedFile::subject),
                        deployment.reconfigurer().readers(newCfgs().keySet()).stream()
                                .map(PluginBundle::name))
                .forEach(name -> deployment.parts().report().beginRollout(rollout(), name));
    }

    /** Writes and renames the {@code .cfg} files. */
    void configure() throws RefusedChangeException, IOException {
        for (ReceivedFile cfg : newCfgs().values()) {
            if (cfg.isRemoval()) {
                deployment.writer().unconfigure(cfg.subject());
            } else {
                deployment.writer().configure(cfg.content());
            }
        }
    }

    /** Removes the plugins that are to go, and notes all files as the last rollout of their subjects. */
    void complete(RolledOutPlugins rolledOut, Requester requester) throws IOException {
        for (ReceivedFile one : all) {
            if (one.isRemoval() && !one.isCfg()) {
                deployment.writer().remove(one.subject(), requester);
            }
            rolledOut.add(one.subject(), one.sent());
        }
    }

    /** Any thread. */
    @Override
    public void close() throws IOException {
        deployment.parts().report().endRollout(rollout());
        Utils.delete(directory.toFile());
    }
}
