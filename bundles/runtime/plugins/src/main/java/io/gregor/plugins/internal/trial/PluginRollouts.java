package io.gregor.plugins.internal.trial;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.rollout.Candidate;
import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.RolloutKind;
import io.gregor.internal.rollout.RolloutTerms;
import io.gregor.plugins.internal.deploy.DeployerQueue;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.jar.ShippedJars;
import io.gregor.plugins.internal.switching.OfferedService;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;

/**
 * Plugins as a kind of rollout: a trial on all connections of a node. Each node puts what it receives through its
 * own checks. Shared: any thread; the work runs on the deployer thread.
 */
public final class PluginRollouts implements RolloutKind {

    private static final long STEP_LIMIT_S = 60;
    private static final int ALL_CONNECTIONS = 100;

    private final Deployment deployment;
    private final Trials trials;
    private final ShippedJars shipped;
    private final DeployerQueue deployer;
    private final Path copies;
    private final RolledOutPlugins rolledOut;
    private final RolloutUndo undo;

    private interface Step<T> {
        T run() throws RefusedChangeException, IOException;
    }

    /** Keeps received jars below {@code copies}, and those that an undo may need below {@code history}. */
    public PluginRollouts(Deployment deployment, Trials trials, DeployerQueue deployer, Path copies, Path history) {
        this.rolledOut = new RolledOutPlugins(history);
        this.undo = new RolloutUndo(deployment, rolledOut, new ReplacedPlugins(history));
        this.deployment = deployment;
        this.trials = trials;
        this.shipped = deployment.parts().shipped();
        this.deployer = deployer;
        this.copies = copies;
    }

    @Override
    public String name() {
        return PLUGIN;
    }

    @Override
    public Change read(Map<String, String> arguments) {
        if (arguments.containsKey(EntryContext.UNDONE_ROLLOUT)) {
            return onDeployer(() -> readReplaced(EntryContext.NONE.with(arguments)));
        }
        String removed = arguments.get(REMOVAL);
        if (removed != null) {
            return onDeployer(() -> readRemoval(removed));
        }
        String undone = arguments.get(UNDO);
        if (undone != null) {
            return onDeployer(() -> readPrevious(undone));
        }
        String typed = arguments.getOrDefault(PLUGIN, "");
        return onDeployer(() -> typed.startsWith("/") ? readJar(Path.of(typed).normalize()) : readLive(typed));
    }

    private Change readReplaced(EntryContext notes) throws RefusedChangeException, IOException {
        Optional<Path> previous = undo.previous(notes);
        return RolloutUndo.marked(
                previous.isPresent() ? readJar(previous.get()) : PluginRemoval.change(notes.note(EntryContext.PLUGIN)),
                notes);
    }

    private Change readPrevious(String name) throws RefusedChangeException, IOException {
        return readJar(rolledOut
                .previous(name)
                .orElseThrow(() -> new RefusedChangeException(
                        "this node has no version of plugin=" + name + " from the rollout before the last one",
                        "if this broker has missed a rollout, run plugin:undo on another; take a first rollout back with plugin:remove "
                                + name + " --cluster")));
    }

    private Change readRemoval(String name) throws RefusedChangeException {
        return deployment.shown().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .map(one -> PluginRemoval.change(name))
                .orElseThrow(() -> new RefusedChangeException(
                        "no plugin on this node: name=" + name,
                        "give a NAME from plugin:list, on a broker that has the plugin"));
    }

    @Override
    public Change current(String name) {
        return onDeployer(() -> {
            trials.checkName(name);
            PluginBundle serving = deployment.serving(name);
            if (serving != null && !serving.isStock()) {
                return readJar(serving.file(), contentOf(serving));
            }
            if (!PluginRemoval.versions(deployment, name).isEmpty()) {
                throw new RefusedChangeException(
                        "plugin=" + name + " does not serve on the sending node", "see plugin:show there");
            }
            return PluginRemoval.change(name);
        });
    }

    @Override
    public void caughtUp(Change change) {
        deployer.submit(() -> rolledOut.forgetPrevious(change.content().getOrDefault(Change.SUBJECT, "")), () -> {});
    }

    private Change readLive(String name) throws RefusedChangeException, IOException {
        PluginBundle live = deployment.shown().stream()
                .filter(one -> one.state() == Plugins.State.LIVE)
                .filter(one -> one.name().equals(name) || one.file().endsWith(name))
                .findFirst()
                .orElseThrow(() -> new RefusedChangeException(
                        "no live plugin: name=" + name, "give a name from plugin:list, or the absolute path of a jar"));
        Change change = readJar(live.file(), contentOf(live));
        if (!PluginContent.isShipped(change) && !change.title().equals(live.name() + " " + live.version())) {
            throw new RefusedChangeException(
                    "file=" + live.file() + " no longer holds the live version " + live.version(),
                    "give the absolute path of a jar");
        }
        return change;
    }

    /** A source file may have been saved again since, or be broken. */
    private Path contentOf(PluginBundle version) {
        return deployment.parts().intake().sources().contentOf(version.file(), version.version());
    }

    private Change readJar(Path jar) throws RefusedChangeException, IOException {
        return readJar(jar, jar);
    }

    private Change readJar(Path jar, Path content) throws RefusedChangeException, IOException {
        if (!Files.isRegularFile(jar) && !Files.isDirectory(jar)) {
            throw new RefusedChangeException("no jar: file=" + jar, "give its path on the machine of this node");
        }
        PluginContent.checkSize(content);
        JarIntake.CheckedJar taken = shipped.takeForDeploy(content);
        try {
            Change change = PluginContent.pack(jar, taken);
            if (!shipped.isShipped(jar, taken)) {
                return change;
            }
            taken = shipped.inPlaceOf(jar, taken);
            return PluginContent.asShipped(change, taken.manifest());
        } finally {
            taken.delete();
        }
    }

    @Override
    public Candidate prepare(Change change, RolloutTerms terms) {
        if (REMOVAL.equals(change.content().get(Change.DIGEST))) {
            return onDeployer(() -> prepareRemoval(change, terms.who()));
        }
        return onDeployer(() -> {
            Path directory = Files.createTempDirectory(Files.createDirectories(copies), "rollout");
            try {
                Path jar = PluginContent.unpack(change, directory);
                if (PluginContent.isShipped(change)) {
                    shipped.remember(jar);
                }
                return new ReceivedJar(directory, jar, change, terms);
            } catch (RefusedChangeException | IOException | RuntimeException refused) {
                Utils.delete(directory.toFile());
                throw refused;
            }
        });
    }

    private Candidate prepareRemoval(Change change, String who) throws RefusedChangeException {
        String name = change.content().getOrDefault(Change.SUBJECT, "");
        Map<String, String> notes = new ConcurrentHashMap<>();
        trials.checkName(name);
        String versions = PluginRemoval.versions(deployment, name).stream()
                .map(PluginBundle::version)
                .collect(Collectors.joining(", "));
        return new PluginRemoval(
                versions.isEmpty() ? "does not have it" : versions + " -> (none)",
                () -> onDeployer(() -> {
                    Map<String, String> noted = undo.note(name, null, change);
                    PluginRemoval.remove(deployment, name, who);
                    notes.putAll(noted);
                    rolledOut.add(name, null);
                    return name;
                }),
                notes);
    }

    private JarIntake.CheckedJar take(Path jar) throws RefusedChangeException, IOException {
        return deployment.parts().intake().takeComplete(jar);
    }

    private <T> T onDeployer(Step<T> step) {
        return onDeployer(step, () -> {
            throw new RefusedChangeException("the jar is not handled", DeployerQueue.STOPPED);
        });
    }

    private <T> T onDeployer(Step<T> step, Step<T> ifDropped) {
        CompletableFuture<T> result = new CompletableFuture<>();
        deployer.submit(() -> complete(result, step), () -> complete(result, ifDropped));
        return await(result);
    }

    private static <T> void complete(CompletableFuture<T> result, Step<T> step) {
        try {
            result.complete(step.run());
        } catch (RefusedChangeException | IOException | RuntimeException fault) {
            result.completeExceptionally(fault);
        }
    }

    private static <T> T await(CompletableFuture<T> result) {
        try {
            return result.copy().orTimeout(STEP_LIMIT_S, TimeUnit.SECONDS).join();
        } catch (CompletionException failed) {
            throw new IllegalArgumentException(
                    failed.getCause() instanceof RefusedChangeException why
                            ? why.line()
                            : "the jar cannot be handled: " + failed.getCause(),
                    failed);
        }
    }

    /** A jar or folder that has passed this node's checks. Handed between the rollout's threads and the deployer thread. */
    private final class ReceivedJar implements Candidate {
        private final Path directory;
        private final Path jar;
        private final String name;
        private final RolloutTerms terms;
        private final boolean isNeeded;
        private final String effect;
        private final Change change;
        private volatile @Nullable Trial trial;
        private volatile Map<String, String> notes = Map.of();
        private boolean hasOwnUses = true;

        ReceivedJar(Path directory, Path jar, Change change, RolloutTerms terms)
                throws RefusedChangeException, IOException {
            this.change = change;
            this.directory = directory;
            this.jar = jar;
            this.terms = terms;
            JarIntake.CheckedJar taken = shipped.inPlaceOf(jar, take(jar));
            deployment.libraries().checkImports(jar, taken);
            name = taken.manifest().symbolicName();
            String version = taken.manifest().version().toString();
            trials.checkName(name);
            deployment.placeOf(name, jar);
            PluginBundle serving = deployment.serving(name);
            isNeeded = serving == null
                    || serving.isStock()
                    || serving.origin() != taken.origin()
                    || !serving.version().equals(version)
                    || !PluginFiles.digest(contentOf(serving)).equals(PluginFiles.digest(jar));
            effect = isNeeded
                    ? (serving == null ? "(none)" : serving.version()) + " -> " + version
                    : "has this jar already, and keeps it in any case";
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
        public void begin() {
            Plugins.Terms limits =
                    new Plugins.Terms(ALL_CONNECTIONS, Duration.ZERO, terms.errorPercent(), terms.latencyFactor());
            Trial begun = onDeployer(() -> {
                Trial made = trials.begin(jar, take(jar), limits, TrialRules.OF_ROLLOUT, terms.who());
                trial = made;
                return made;
            });
            if (!await(begun.begun()).isDone()) {
                throw new IllegalArgumentException(begun.fault());
            }
            hasOwnUses = onDeployer(() -> hasOwnUses(begun.plugin().bundle()));
        }

        /** The calls of services such as an authorizer are not counted. A bundle without services is not used at all. */
        private static boolean hasOwnUses(@Nullable Bundle bundle) {
            List<OfferedService> services = bundle == null ? List.of() : OfferedService.of(bundle);
            return services.isEmpty() || services.stream().anyMatch(OfferedService::isDispatched);
        }

        @Override
        public String fault() {
            Trial begun = trial;
            return begun == null ? "" : begun.fault();
        }

        @Override
        public OptionalLong uses() {
            Trial begun = trial;
            return begun != null && hasOwnUses ? OptionalLong.of(begun.uses()) : OptionalLong.empty();
        }

        @Override
        public void keep() {
            Trial begun = trial;
            onDeployer(() -> {
                Map<String, String> noted = undo.note(name, jar, change);
                if (begun != null) {
                    if (!trials.has(begun)) {
                        throw new RefusedChangeException(begun.fault(), "its trial has ended");
                    }
                    trials.keepNow(begun, terms.who());
                }
                rolledOut.add(name, jar);
                notes = noted;
                return jar;
            });
        }

        @Override
        public Map<String, String> notes() {
            return notes;
        }

        @Override
        public void close() {
            onDeployer(
                    () -> {
                        Trial begun = trial;
                        if (begun != null && trials.has(begun)) {
                            trials.remove(begun.plugin().name(), terms.who(), new CompletableFuture<>());
                        }
                        return delete();
                    },
                    this::delete);
        }

        private Path delete() throws IOException {
            Utils.delete(directory.toFile());
            return directory;
        }
    }
}
