package io.gregor.plugins.internal.trial;

import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Requester;
import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.LocalPlugins;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.internal.rollout.Standing;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.shared.properties.DeployFolder;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives, takes and compares the files that the cluster's record names. Shared: any thread; the work runs on the deployer thread. */
final class RecordedPlugins implements LocalPlugins {
    private static final Logger LOGGER = LoggerFactory.getLogger(RolledOutPlugins.class);

    private final Deployment deployment;
    private final ChangeReader reader;
    private final RolloutUndo history;
    private final Trials trials;
    private final DeployerCalls deployer;
    private final Path copies;
    private final Standings standings;

    RecordedPlugins(ChangeReader reader, Trials trials, DeployerCalls deployer, Path copies) {
        this.deployment = reader.deployment();
        this.reader = reader;
        this.history = reader.undo();
        this.trials = trials;
        this.deployer = deployer;
        this.copies = copies;
        this.standings = new Standings(deployment, history.rolledOut());
    }

    @Override
    public boolean isStarted() {
        return deployment.isStarted();
    }

    @Override
    public Optional<Change> copy(String subject, String digest) {
        if (digest.equals(RolloutKind.REMOVAL)) {
            return Optional.of(PluginContent.removal(subject));
        }
        return deployer.call(() -> {
            Optional<Path> kept = history.rolledOut().find(subject, digest);
            kept = kept.isPresent() ? kept : history.replaced().find(subject, digest);
            if (kept.isPresent()) {
                return Optional.of(reader.kept(kept.get()));
            }
            for (PluginBundle version : deployment.writer().versions(subject)) {
                if (standings.digest(version).equals(digest)) {
                    return Optional.of(reader.jar(version.file(), deployment.contentOf(version)));
                }
            }
            for (Path retained : deployment.libraries().copies()) {
                if (PluginFiles.digest(retained).equals(digest)) {
                    return Optional.of(reader.jar(retained, retained));
                }
            }
            return Optional.empty();
        });
    }

    @Override
    public void check(Change change) {
        deployer.call(() -> {
            try (ReceivedFiles files = ReceivedFiles.of(change, copies, deployment)) {
                for (ReceivedFile one : files.all()) {
                    trials.checkName(one.subject());
                }
                return files;
            }
        });
    }

    /** Values come first and libraries second, whatever the order of their rollouts was, so each plugin starts with what it needs. */
    @Override
    public List<String> install(List<Change> changes) {
        return deployer.call(() -> {
            List<ReceivedFiles> received = new ArrayList<>();
            try {
                for (Change change : changes) {
                    received.add(ReceivedFiles.of(change, copies, deployment));
                }
                for (ReceivedFiles files : received) {
                    files.announce();
                    files.configure();
                }
                deploy(received.stream()
                        .flatMap(files -> files.jars().stream())
                        .sorted(Comparator.comparing(one -> !one.isLibrary()))
                        .toList());
                for (ReceivedFiles files : received) {
                    List<String> missed = missed(files);
                    files.complete(history.rolledOut(), Requester.DEPLOY);
                    missed.forEach(history.rolledOut()::forgetPrevious);
                }
                deployment.reconfigurer().poll(trials.shown());
                return received.stream().map(ReceivedFiles::effect).toList();
            } finally {
                for (ReceivedFiles files : received) {
                    files.close();
                }
            }
        });
    }

    /** The subjects whose last rollout here was another. After a restore it is the same, and its undo still holds. */
    private List<String> missed(ReceivedFiles files) throws IOException {
        List<String> missed = new ArrayList<>();
        for (ReceivedFile one : files.all()) {
            if (!history.rolledOut()
                    .lastDigest(one.subject())
                    .equals(one.change().value(Change.DIGEST))) {
                missed.add(one.subject());
            }
        }
        return missed;
    }

    /** As in the trial, a plugin starts again if its rollout has a new library, or if it imports one that suits it. */
    private void deploy(List<ReceivedFile> jars) throws RefusedChangeException, IOException {
        Set<String> withLibrary = jars.stream()
                .filter(one -> one.isLibrary() && one.isNew())
                .map(one -> one.change().value(Change.ROLLOUT))
                .collect(Collectors.toSet());
        for (ReceivedFile jar : jars) {
            if (jar.isNew()
                    || (!jar.isLibrary() && withLibrary.contains(jar.change().value(Change.ROLLOUT)))) {
                deployment.writer().deploy(jar.subject(), jar.content());
            }
        }
        List<Bundle> libraries = jars.stream()
                .filter(one -> one.isLibrary() && one.isNew())
                .flatMap(one -> Stream.ofNullable(deployment.serving(one.subject())))
                .flatMap(one -> Stream.ofNullable(one.bundle()))
                .toList();
        deployment.reconfigurer().moveTo(libraries);
    }

    @Override
    public void keepSpares(List<Change> libraries) {
        deployer.call(() -> {
            List<Path> spares = new ArrayList<>();
            for (Change library : libraries) {
                try (ReceivedFiles files = ReceivedFiles.of(library, copies, deployment)) {
                    ReceivedFile one = files.all().get(0);
                    String digest = history.replaced()
                            .add(one.subject(), String.valueOf(one.content().getFileName()), one.content());
                    history.replaced().find(one.subject(), digest).ifPresent(spares::add);
                } catch (RefusedChangeException why) {
                    LOGGER.warn(
                            "an earlier version of a library is refused: library={} reason={}",
                            library.title(),
                            why.line());
                }
            }
            deployment.libraries().offerSpares(spares);
            return spares;
        });
    }

    @Override
    public void withdraw(List<Wanted> subjects) {
        deployer.call(() -> {
            for (Wanted one : subjects) {
                deployment.parts().report().beginRollout(one.rollout(), one.subject());
                try {
                    withdraw(one.subject(), one.withdrawn());
                } finally {
                    deployment.parts().report().endRollout(one.rollout());
                }
            }
            return subjects;
        });
    }

    /** A source file stays unless it serves, because its author goes on editing it. On the deployer thread. */
    void withdraw(String name, List<String> digests) throws RefusedChangeException, IOException {
        for (int i = 0; i < 2; i++) { // a version that was behind may serve once another has gone
            for (PluginBundle version : deployment.writer().versions(name)) {
                boolean isDraft = DeployFolder.isSource(version.file()) && version.state() == Plugins.State.BEHIND;
                if (!isDraft && !version.version().isEmpty() && digests.contains(standings.digest(version))) {
                    deployment.writer().withdraw(version);
                }
            }
        }
    }

    @Override
    public Map<String, Standing> compare(List<Wanted> subjects) {
        return deployer.call(() -> {
            Map<String, Standing> all = new TreeMap<>();
            for (Wanted one : subjects) {
                all.put(one.subject(), standings.of(one));
            }
            return all;
        });
    }
}
