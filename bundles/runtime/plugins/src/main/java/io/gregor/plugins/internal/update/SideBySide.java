package io.gregor.plugins.internal.update;

import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.judge.NewBundleJudge;
import io.gregor.plugins.internal.switching.OfferedService;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.plugins.internal.trial.Trials;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Takes over a handler or security bundle while its old version runs. If a plugin has replaced that version, the plugin
 * serves on, and the new version is not started until the plugin is removed. Owned by the deployer thread.
 */
final class SideBySide implements Takeover, NewBundleJudge.Watched {
    private final Deployment deployment;
    private final DeployerParts parts;
    private final NewBundles bundles;
    private final PluginBundle old;
    private final PluginBundle next;
    private final boolean isInService;

    SideBySide(Deployment deployment, NewBundles bundles, PluginBundle old, PluginBundle next) {
        this.deployment = deployment;
        this.parts = deployment.parts();
        this.bundles = bundles;
        this.old = old;
        this.next = next;
        this.isInService = deployment.serving(old.name()) == old;
    }

    @Override
    public String name() {
        return next.name();
    }

    @Override
    public PluginBundle next() {
        return next;
    }

    /** In a trial, the old handler serves a request for which the new one throws. */
    @Override
    public void begin() throws RefusedChangeException {
        if (!isInService) {
            return;
        }
        bundles.stage(next, bundles.unsatisfied(old));
        requireAll("it does not serve api.key=", OfferedService::keys);
        requireAll("it does not offer service=", SideBySide::typesOfTheApi);
        if (Trials.isEligible(NewBundles.bundle(next))) {
            parts.bundleSwitch().serveShare(next, 100);
        } else {
            parts.bundleSwitch().serveAll(next, old);
            requireNone("it fails for listener=", parts.servingStates().listenersOf(old.bundleId()));
        }
    }

    private void requireAll(String fault, Function<OfferedService, Collection<String>> property)
            throws RefusedChangeException {
        Set<String> missing = offered(old, property);
        missing.removeAll(offered(next, property));
        requireNone(fault, missing);
    }

    private static void requireNone(String fault, Collection<String> found) throws RefusedChangeException {
        if (!found.isEmpty()) {
            throw new RefusedChangeException(fault + String.join(",", found), NewBundles.ADVICE);
        }
    }

    private static Set<String> offered(PluginBundle one, Function<OfferedService, Collection<String>> property) {
        return OfferedService.of(NewBundles.bundle(one)).stream()
                .flatMap(service -> property.apply(service).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> typesOfTheApi(OfferedService service) {
        return service.types().stream()
                .filter(type -> type.startsWith("io.gregor.api."))
                .toList();
    }

    @Override
    public void withhold() {
        parts.bundleSwitch().withhold(next, old);
    }

    @Override
    public void back() {
        next.leaveDistribution();
        parts.bundleSwitch().goBack(next, isInService ? old : null);
    }

    @Override
    public void keep() {
        deployment.replaceStock(next);
        old.leaveDistribution();
        if (isInService) {
            parts.bundleSwitch().keep(next, old);
        } else {
            parts.drainer().add(old);
        }
    }
}
