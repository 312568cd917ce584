package io.gregor.plugins.internal.deploy;

import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.internal.plugin.Plugins.State;
import io.gregor.internal.plugin.Requester;
import io.gregor.plugins.internal.cfg.CfgFile;
import io.gregor.plugins.internal.jar.PluginFolder;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.BundleReadiness;
import io.gregor.plugins.internal.switching.BundleSwitch;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The {@code plugin:remove} commands that wait for the previous version to serve again. Owned by the deployer thread.
 */
final class PendingRemovals {
    private final List<Removal> all = new ArrayList<>();
    private final Deployment deployment;
    private final VersionSelector selector;
    private final Map<String, PluginVersions> byName;

    PendingRemovals(Deployment deployment, Map<String, PluginVersions> byName, VersionSelector selector) {
        this.selector = selector;
        this.deployment = deployment;
        this.byName = byName;
    }

    /**
     * Renames the file of the plugin with this symbolic name or file name, and takes its versions out. What an earlier
     * removal has left stays, because it may be an operator's only copy.
     */
    void begin(String name, Requester requester, boolean isForced, CompletableFuture<Outcome> outcome) {
        PluginBundle plugin = find(name).orElse(null);
        if (plugin == null) {
            boolean isRemembered = !deployment.protections().named(name).isEmpty();
            deployment.protections().forget(name);
            outcome.complete(new Outcome(
                    isRemembered, isRemembered ? "removed: the protections of plugin=" + name : notFound(name)));
            return;
        }
        Path file = plugin.file();
        Optional<PluginBundle> fallback = isForced ? Optional.empty() : fallback(plugin);
        try {
            if (fallback.isPresent()) {
                stage(fallback.get());
            }
            Path first = file.resolveSibling(file.getFileName() + ".removed");
            Files.move(file, Files.exists(first, LinkOption.NOFOLLOW_LINKS) ? PluginFolder.removedName(file) : first);
        } catch (RefusedChangeException why) {
            outcome.complete(new Outcome(
                    false,
                    "nothing was removed, because the previous version does not start: plugin=" + fallback.orElseThrow()
                            + " reason=" + why.reason()
                            + "; put back what that version needs, such as its .cfg file, or remove it first with plugin:remove "
                            + fallback.orElseThrow().file().getFileName() + "; --force removes plugin=" + plugin
                            + " anyway"));
            return;
        } catch (IOException fault) {
            fallback.ifPresent(deployment.parts().bundleSwitch()::discard);
            outcome.complete(
                    new Outcome(false, "jar cannot be renamed: " + fault + "; check the permissions of its directory"));
            return;
        }
        PluginBundle serving = deployment.serving(plugin.name());
        PluginBundle leaving = serving != null && serving.file().equals(file) ? serving : plugin;
        leaving.requestedBy(requester);
        String stays = leaving.state() == State.BEHIND ? leaving.reason() : Libraries.stays(leaving.bundle());
        List<String> listeners = deployment.parts().servingStates().listenersOf(leaving.bundleId());
        if (stays.isEmpty() && !listeners.isEmpty()) {
            stays = "listeners=" + String.join(",", listeners)
                    + " use it, and open at the next start only if another version or plugin takes its place";
        }
        deployment.gone(file);
        if (deployment.serving(plugin.name()) == null && !deployment.hasCandidate(plugin.name())) {
            deployment.protections().forget(plugin.name());
            deployment.protections().forget(String.valueOf(file.getFileName()));
        }
        all.add(new Removal(leaving, byName.get(plugin.name()), stays, outcome));
    }

    /** The version that would take over if the file of this one were removed. */
    private Optional<PluginBundle> fallback(PluginBundle plugin) {
        PluginVersions versions = byName.get(plugin.name());
        PluginBundle serving = versions == null ? null : versions.serving();
        if (versions == null
                || serving == null
                || !serving.file().equals(plugin.file())
                || serving.state() != State.LIVE
                || versions.candidate() != null) {
            return Optional.empty();
        }
        return versions.behind(serving)
                .filter(one -> !one.file().equals(plugin.file()))
                .findFirst()
                .filter(one -> !one.isStock());
    }

    /** Starts a version, and waits until it is ready. It takes over when the serving one goes. If it fails, it stays behind. */
    private void stage(PluginBundle fallback) throws RefusedChangeException {
        PluginVersions versions = Objects.requireNonNull(byName.get(fallback.name()));
        BundleSwitch bundleSwitch = deployment.parts().bundleSwitch();
        if (fallback.bundle() == null && !selector.install(versions, fallback)) {
            throw new RefusedChangeException(fallback.reason(), "see plugin:list");
        }
        try {
            deployment.libraries().provideFor(fallback);
            bundleSwitch.stage(fallback);
            BundleReadiness readiness = bundleSwitch.await(fallback, bundleSwitch.excusedBy(versions.serving()));
            if (!readiness.isReady()) {
                throw new RefusedChangeException(readiness.reason(), readiness.advice());
            }
        } catch (RefusedChangeException why) {
            bundleSwitch.discard(fallback);
            throw why;
        }
    }

    Optional<PluginBundle> find(String name) {
        List<PluginBundle> shown = deployment.shown();
        return shown.stream()
                .filter(one -> one.name().equals(name) && one.state() != State.BEHIND && one.state() != State.LEAVING)
                .findFirst()
                .or(() -> shown.stream().filter(one -> hasFile(one, name)).findFirst());
    }

    private String notFound(String name) {
        if (CfgFile.isName(name)) {
            return "file=" + name + " is no plugin; delete it from deploy/";
        }
        return deployment.libraries().shown().stream()
                .filter(one -> one.name().equals(name) || hasFile(one, name))
                .map(one -> "plugin=" + one + " is removed already: " + one.reason())
                .findFirst()
                .orElse("no plugin: name=" + name + "; plugin:list shows all");
    }

    private static boolean hasFile(PluginBundle plugin, String name) {
        return name.equals(String.valueOf(plugin.file().getFileName()));
    }

    /** Completes the commands whose switch has finished. */
    void poll() {
        all.removeIf(one -> one.endIfDone(deployment.parts().report().lag()));
    }

    /** Completes all commands, because the deployer stops. */
    void end() {
        poll();
        all.forEach(one -> one.outcome()
                .complete(
                        new Outcome(true, "removed: plugin=" + one.plugin() + "; plugin:list shows when it has left")));
        all.clear();
    }

    private record Removal(
            PluginBundle plugin, @Nullable PluginVersions all, String stays, CompletableFuture<Outcome> outcome) {
        boolean endIfDone(ListingLag lag) {
            if (all != null && (all.serving() == plugin || all.candidate() != null)) {
                return false;
            }
            PluginBundle next = all == null ? null : all.serving();
            String text = "removed: plugin=" + plugin + " now=" + (next == null ? "none" : next);
            lag.begin();
            return outcome.complete(new Outcome(true, stays.isEmpty() ? text : text + "; " + stays));
        }
    }
}
