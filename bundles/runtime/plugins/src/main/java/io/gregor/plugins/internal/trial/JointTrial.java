package io.gregor.plugins.internal.trial;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Requester;
import io.gregor.plugins.internal.cfg.CfgValues;
import io.gregor.plugins.internal.cfg.PluginConfigurations;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.deploy.Reconfigurer;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.BundleFiles;
import io.gregor.plugins.internal.switching.OfferedService;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tries the files of one rollout together, on all connections of this node. Each new jar starts beside its serving version,
 * with the libraries and values that come with it. A plugin that only gets new values or libraries starts as a copy of itself, or if no copy
 * can run, anew. Owned by the deployer thread; any thread reads {@link #begun}, {@link #fault} and {@link #uses}.
 */
final class JointTrial {
    private static final Logger LOGGER = LoggerFactory.getLogger(JointTrial.class);

    private final Deployment deployment;
    private final Trials trials;
    private final ReceivedFiles files;
    private final PluginConfigurations configurations;
    private final List<Trial> all = new CopyOnWriteArrayList<>();
    private final Set<Trial> copies = new HashSet<>();

    /** The plugins that have started anew, each with the values that it had. */
    private final Map<PluginBundle, CfgValues> restarted = new HashMap<>();

    private @Nullable PreparedChange classes;
    private volatile boolean isCounted;

    JointTrial(Trials trials, ReceivedFiles files) {
        this.deployment = files.deployment();
        this.trials = trials;
        this.files = files;
        this.configurations = deployment.parts().starts().configurations();
    }

    /** The jars that need a trial. An unchanged one does if it may import a new library. */
    List<ReceivedFile> jars() {
        boolean hasLibrary = files.jars().stream().anyMatch(one -> one.isLibrary() && one.isNew());
        return files.jars().stream()
                .filter(one -> one.isNew() || (hasLibrary && !one.isLibrary()))
                .toList();
    }

    /** The other serving plugins that get new values. */
    List<PluginBundle> readers() {
        return deployment.reconfigurer().readers(files.newCfgs().keySet()).stream()
                .filter(this::stays)
                .toList();
    }

    /** Whether these files neither replace nor remove a plugin. */
    private boolean stays(PluginBundle serving) {
        return Stream.concat(jars().stream(), files.all().stream().filter(ReceivedFile::isRemoval))
                .noneMatch(one -> one.subject().equals(serving.name()));
    }

    /** Installs all bundles before it starts any, since they may need each other. If it throws, the caller calls {@link #end}. */
    void begin(Plugins.Terms limits, Requester requester) throws RefusedChangeException, IOException {
        configurations.tryOut(values());
        deployment.libraries().supersede(files.superseded());
        JarIntake intake = deployment.parts().intake();
        List<PluginBundle> readers = readers();
        try {
            for (ReceivedFile jar : jars()) {
                all.add(trials.install(
                        jar.content(), intake.takeComplete(jar.content()), limits, TrialRules.OF_ROLLOUT, requester));
            }
            List<PluginBundle> importers = importers();
            deployment
                    .libraries()
                    .supersede(Stream.concat(files.superseded().stream(), importers.stream())
                            .toList());
            for (PluginBundle importer : importers) {
                deployment.parts().report().beginRollout(files.rollout(), importer.name());
                installCopy(importer, limits, requester);
            }
            for (PluginBundle reader :
                    readers.stream().filter(one -> !importers.contains(one)).toList()) {
                if (Reconfigurer.isReplaceable(reader)) {
                    deployment.libraries().provideForCopy(installCopy(reader, limits, requester));
                } else {
                    CfgValues before = configurations.given(reader);
                    deployment.reconfigurer().restart(reader, configurations.triedValues(reader));
                    restarted.put(reader, before);
                }
            }
            // A look at a bundle's components would resolve it too, but with the highest version of each library.
            all.forEach(one -> deployment.libraries().provideFor(one.plugin()));
            checkRead();
            startAll();
        } catch (RefusedChangeException | IOException | RuntimeException fault) {
            all.stream()
                    .filter(one -> trials.has(one) && one.judge() == null)
                    .forEach(one -> trials.refuse(
                            one,
                            new RefusedChangeException("another file of its rollout has failed", "see rollout:show")));
            throw fault;
        } finally {
            deployment.libraries().supersede(List.of());
        }
    }

    /** The other serving plugins that move to the libraries on trial, as they would on a broker that joins. */
    private List<PluginBundle> importers() {
        List<Bundle> installed = all.stream()
                .flatMap(one -> Stream.ofNullable(one.plugin().bundle()))
                .toList();
        return deployment.reconfigurer().importers(installed).stream()
                .filter(this::stays)
                .toList();
    }

    private PluginBundle installCopy(PluginBundle serving, Plugins.Terms limits, Requester requester)
            throws RefusedChangeException, IOException {
        Path jar = BundleFiles.jar(serving.bundle())
                .orElseThrow(() -> new IOException("the jar of plugin=" + serving + " is gone"));
        Trial copy = trials.install(
                serving.file(),
                deployment.parts().intake().copyOfInstalled(jar),
                limits,
                TrialRules.OF_ROLLOUT,
                requester);
        all.add(copy);
        copies.add(copy);
        return copy.plugin();
    }

    private Map<String, Optional<Map<String, String>>> values() throws RefusedChangeException, IOException {
        Map<String, Optional<Map<String, String>>> byPid = new HashMap<>();
        for (Map.Entry<String, ReceivedFile> cfg : files.newCfgs().entrySet()) {
            byPid.put(
                    cfg.getKey(),
                    cfg.getValue().isRemoval()
                            ? Optional.empty()
                            : Optional.of(ReceivedFile.values(cfg.getValue().content())));
        }
        return byPid;
    }

    /** A misnamed file would leave a new plugin with its defaults. An undo brings back whatever there was. */
    private void checkRead() throws RefusedChangeException {
        for (Map.Entry<String, ReceivedFile> cfg : files.newCfgs().entrySet()) {
            if (!jars().isEmpty()
                    && !cfg.getValue().isRemoval()
                    && cfg.getValue()
                            .change()
                            .value(EntryContext.UNDONE_ROLLOUT)
                            .isEmpty()) {
                deployment
                        .reconfigurer()
                        .checkRead(cfg.getKey(), all.stream().map(Trial::plugin).toList());
            }
        }
    }

    private void startAll() throws RefusedChangeException {
        for (Trial trial : all) {
            if (configurations.isOnTrial(trial.plugin())) {
                deployment.parts().starts().prescribe(trial.plugin(), configurations.triedValues(trial.plugin()));
            }
            if (!trials.has(trials.start(trial))) {
                throw new IllegalArgumentException(fault());
            }
        }
    }

    /** Completes when every plugin serves or is refused. */
    CompletableFuture<?> begun() {
        return CompletableFuture.allOf(all.stream().map(Trial::begun).toArray(CompletableFuture[]::new))
                .thenApply(none -> this);
    }

    /** Decides what {@link #uses} counts. The calls of services such as an authorizer are not counted, and a bundle without services is not used at all. */
    boolean count() {
        List<OfferedService> services = all.stream()
                .flatMap(one -> Stream.ofNullable(one.plugin().bundle()))
                .flatMap(bundle -> OfferedService.of(bundle).stream())
                .toList();
        isCounted = !all.isEmpty() && (services.isEmpty() || services.stream().anyMatch(OfferedService::isDispatched));
        return isCounted;
    }

    /** See {@link Candidate#uses}. */
    OptionalLong uses() {
        return isCounted ? OptionalLong.of(all.stream().mapToLong(Trial::uses).sum()) : OptionalLong.empty();
    }

    /** Why one of the trials has ended early; empty if none has. */
    String fault() {
        return all.stream()
                .filter(one -> !one.fault().isEmpty())
                .findFirst()
                .map(one -> (files.all().size() > 1 || files.jars().isEmpty()
                                ? "plugin=" + one.plugin().name() + ": "
                                : "")
                        + one.fault())
                .orElse("");
    }

    /** Does what may still refuse the files. A class that the configuration names is instantiated only once, so this comes late. */
    void secure() throws RefusedChangeException {
        if (!all.stream().allMatch(trials::has)) {
            throw new RefusedChangeException(fault(), "its trial has ended");
        }
        if (classes == null && !all.isEmpty()) {
            classes = deployment
                    .writer()
                    .beginKeeping(all.stream().map(Trial::plugin).toList());
        }
    }

    /** Writes the files into {@code deploy/}, and lets what was on trial serve for good. */
    void keep(Requester requester) throws RefusedChangeException, IOException {
        secure();
        files.configure();
        endClasses(prepared -> {
            var _ = prepared.commit();
        });
        restarted.clear();
        for (Trial trial : all) {
            if (copies.contains(trial)) {
                trials.keepCopy(trial);
            } else {
                trials.keepNow(trial, requester);
            }
        }
        deployment.writer().endKeeping();
        configurations.tryOut(Map.of());
    }

    private void endClasses(Consumer<PreparedChange> end) {
        Optional<PreparedChange> prepared = Optional.ofNullable(classes);
        classes = null;
        prepared.ifPresent(end);
    }

    /** Takes back whatever is still on trial, plugins before their libraries. */
    void end(Requester requester) {
        endClasses(PreparedChange::undo);
        deployment.writer().endKeeping();
        for (int i = all.size() - 1; i >= 0; i--) {
            if (trials.has(all.get(i))) {
                trials.remove(all.get(i).plugin().name(), requester, new CompletableFuture<>());
            }
        }
        configurations.tryOut(Map.of());
        restarted.forEach((plugin, before) -> {
            try {
                deployment.reconfigurer().restart(plugin, before);
            } catch (RefusedChangeException why) {
                LOGGER.error(
                        "a plugin does not take its previous values again: plugin={} reason={}", plugin, why.line());
            }
        });
        restarted.clear();
    }
}
