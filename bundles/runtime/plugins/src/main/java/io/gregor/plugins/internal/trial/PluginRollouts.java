package io.gregor.plugins.internal.trial;

import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Requester;
import io.gregor.internal.rollout.Candidate;
import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.LocalPlugins;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.internal.rollout.RolloutTerms;
import io.gregor.plugins.internal.deploy.DeployerQueue;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plugins as a kind of rollout: a trial on all connections of a node. Each node puts what it receives through its own checks.
 * Shared: any thread; the work runs on the deployer thread.
 */
public final class PluginRollouts implements RolloutKind {
    private static final int ALL_CONNECTIONS = 100;

    private final Deployment deployment;
    private final Trials trials;
    private final DeployerCalls deployer;
    private final Path copies;
    private final RolloutUndo undo;
    private final ChangeReader reader;
    private final RecordedPlugins recorded;

    /** Keeps received files below {@code copies}, and those that an undo or another broker may need below {@code history}. */
    public PluginRollouts(Deployment deployment, Trials trials, DeployerQueue queue, Path copies, Path history) {
        this.undo = new RolloutUndo(deployment, new RolledOutPlugins(history), new ReplacedPlugins(history));
        this.reader = new ChangeReader(deployment, undo);
        this.deployment = deployment;
        this.trials = trials;
        this.deployer = new DeployerCalls(queue);
        this.copies = copies;
        this.recorded = new RecordedPlugins(reader, trials, deployer, copies);
    }

    /** The service through which the node follows the cluster's record. */
    public LocalPlugins local() {
        return recorded;
    }

    @Override
    public String name() {
        return PLUGIN;
    }

    @Override
    public Change read(Map<String, String> arguments) {
        return deployer.call(() -> reader.read(arguments));
    }

    @Override
    public Candidate prepare(Change change, RolloutTerms terms) {
        return deployer.call(() -> {
            ReceivedFiles files = ReceivedFiles.of(change, copies, deployment);
            try {
                return new Prepared(files, terms);
            } catch (RefusedChangeException | IOException | RuntimeException refused) {
                files.close();
                throw refused;
            }
        });
    }

    /** Files that have passed this node's checks together. Handed between the rollout's threads and the deployer thread. */
    private final class Prepared implements Candidate {
        private final ReceivedFiles files;
        private final JointTrial trial;
        private final RolloutTerms terms;
        private final boolean isNeeded;
        private final String effect;
        private final List<String> losses;
        private volatile Map<String, String> notes = Map.of();

        Prepared(ReceivedFiles files, RolloutTerms terms) throws RefusedChangeException, IOException {
            this.files = files;
            this.terms = terms;
            trial = new JointTrial(trials, files);
            for (String name : Stream.concat(
                            files.all().stream().map(ReceivedFile::subject),
                            trial.readers().stream().map(PluginBundle::name))
                    .toList()) {
                trials.checkName(name);
            }
            deployment.libraries().supersede(files.superseded());
            Set<String> stranded;
            try {
                stranded = deployment
                        .libraries()
                        .checkImports(
                                files.jars().stream().map(ReceivedFile::content).toList());
            } finally {
                deployment.libraries().supersede(List.of());
            }
            losses = files.all().stream()
                    .filter(one -> one.isRemoval() && !one.isCfg())
                    .flatMap(one -> deployment.removalLosses().ofAllVersions(one.subject()).stream())
                    .toList();
            isNeeded = !trial.jars().isEmpty() || !trial.readers().isEmpty();
            boolean isUnread = !isNeeded && files.newCfgs().values().stream().anyMatch(one -> !one.isRemoval());
            files.all().forEach(one -> stranded.remove(one.subject()));
            effect = files.effect()
                    + (isUnread ? "; no plugin that serves here reads them" : "")
                    + (stranded.isEmpty()
                            ? ""
                            : "; plugins=" + String.join(",", stranded) + " keep the previous version");
        }

        @Override
        public boolean isNeeded() {
            return isNeeded;
        }

        @Override
        public String effect() {
            return effect;
        }

        @Override
        public List<String> losses() {
            return losses;
        }

        @Override
        public void begin() {
            Plugins.Terms limits =
                    new Plugins.Terms(ALL_CONNECTIONS, Duration.ZERO, terms.errorPercent(), terms.latencyFactor());
            DeployerCalls.await(deployer.call(() -> {
                files.announce();
                trial.begin(limits, Requester.inShell(terms.who()));
                return trial.begun();
            }));
            if (!fault().isEmpty()) {
                throw new IllegalArgumentException(fault());
            }
            deployer.call(trial::count);
        }

        @Override
        public String fault() {
            return trial.fault();
        }

        @Override
        public OptionalLong uses() {
            return trial.uses();
        }

        @Override
        public void secure() {
            deployer.call(() -> {
                trial.secure();
                for (ReceivedFile one : files.all()) {
                    Path sent = one.sent();
                    if (sent != null) {
                        undo.rolledOut().offer(one.subject(), sent);
                    }
                }
                return files;
            });
        }

        @Override
        public void keep() {
            notes = deployer.call(() -> {
                Map<String, String> noted = undo.note(files.all());
                files.announce();
                trial.keep(Requester.inShell(terms.who()));
                files.complete(undo.rolledOut(), Requester.inShell(terms.who()));
                for (ReceivedFile one : files.all()) {
                    recorded.withdraw(one.subject(), List.of(one.change().value(Change.WITHDRAWN)));
                    if (files.all().size() > 1) {
                        Map<String, String> all = new HashMap<>(noted);
                        all.put(Change.ROLLOUT, files.rollout());
                        undo.rolledOut().together(one.subject(), all);
                    }
                }
                deployment.reconfigurer().poll(trials.shown());
                return noted;
            });
        }

        @Override
        public Map<String, String> notes() {
            return notes;
        }

        @Override
        public void close() {
            deployer.call(
                    () -> {
                        trial.end(Requester.inShell(terms.who()));
                        return delete();
                    },
                    this::delete);
        }

        private ReceivedFiles delete() throws IOException {
            files.close();
            return files;
        }
    }
}
