package io.gregor.plugins.internal.update;

import io.gregor.internal.plugin.Plugins.Origin;
import io.gregor.internal.plugin.Plugins.State;
import io.gregor.internal.plugin.Updates.Change;
import io.gregor.internal.plugin.Updates.Way;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.ShippedJars;
import io.gregor.plugins.internal.jar.SourceCompiler;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.shared.properties.DeployFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an update does with the shipped plugins that are enabled. Owned by the deployer thread.
 *
 * @param renewed with their jars in the other release
 * @param leftAlone the names of those that the operator has built
 * @param ending the plugins that are source files, if the other release has no compiler
 */
record PluginPlan(Map<PluginBundle, Path> renewed, List<String> leftAlone, List<String> ending) {
    static final PluginPlan NONE = new PluginPlan(Map.of(), List.of(), List.of());

    static PluginPlan between(Distribution running, Distribution next, Deployment deployment) throws IOException {
        Map<PluginBundle, Path> renewed = new LinkedHashMap<>();
        List<String> leftAlone = new ArrayList<>();
        for (PluginBundle plugin : deployment.shown()) {
            PluginBundle serving = deployment.serving(plugin.name());
            boolean isEnabled = serving == null ? plugin.state() == State.BROKEN : serving == plugin;
            Optional<Path> jar = ShippedJars.in(next.directory(), plugin.name());
            if (!isEnabled || jar.isEmpty() || plugin.origin() == Origin.UNRELATED) {
                continue;
            }
            if (plugin.origin() == Origin.OPERATOR) {
                leftAlone.add(plugin.name());
            } else if (!SameCode.isIn(source(plugin, running), jar.get())
                    && (serving != null || next.isNewerThan(running))) {
                renewed.put(plugin, jar.get());
            }
        }
        List<String> ending = deployment.shown().stream()
                .filter(one -> !SourceCompiler.isIn(next.directory()) && one == deployment.serving(one.name()))
                .filter(one -> DeployFolder.isSource(one.file()))
                .map(PluginBundle::name)
                .toList();
        return new PluginPlan(renewed, leftAlone, ending);
    }

    private static Path source(PluginBundle plugin, Distribution running) {
        return ShippedJars.in(running.directory(), plugin.name())
                .filter(jar -> plugin.origin() == Origin.RUNNING_RELEASE)
                .orElse(plugin.file());
    }

    Stream<Change> changes() {
        return Stream.concat(
                ending.stream().map(name -> new Change(name, Way.RESTART, Change.ENDS)),
                renewed.keySet().stream()
                        .map(one -> new Change(
                                one.name(), Way.LIVE, "the plugin follows the release; its counts start again")));
    }

    /** Continues the outcome of the update; empty if there is nothing to say. */
    String remark() {
        List<String> names = renewed.keySet().stream().map(PluginBundle::name).toList();
        return (names.isEmpty() ? "" : "; plugins=" + names + " follow the release")
                + (leftAlone.isEmpty() ? "" : "; plugins=" + leftAlone + " are your own jars, and are left alone");
    }
}
