package io.gregor.plugins.internal.deploy;

import io.gregor.internal.resident.plugins.PluginsState.Mark;
import io.gregor.internal.resident.plugins.PluginsState.PluginVersion;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.plugins.internal.switching.ReplacedPluginDrainer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns the versions of all plugins into records for the next deployer, and back. One version can be listed, serve and
 * drain in any combination, and must stay one object. Owned by the deployer thread.
 */
record VersionSnapshots(Map<String, PluginVersions> byName, ReplacedPluginDrainer drainer) {
    List<PluginVersion> take() {
        Map<PluginBundle, Set<Mark>> places = new LinkedHashMap<>();
        for (PluginVersions all : byName.values()) {
            all.inOrder().forEach(one -> mark(places, one, Mark.LISTED));
            mark(places, all.serving(), Mark.SERVING);
            mark(places, all.candidate(), Mark.CANDIDATE);
        }
        drainer.draining().forEach(one -> mark(places, one, Mark.DRAINING));
        List<PluginVersion> versions = new ArrayList<>();
        places.forEach((one, marks) -> versions.add(one.snapshot(marks)));
        return List.copyOf(versions);
    }

    private static void mark(Map<PluginBundle, Set<Mark>> places, @Nullable PluginBundle one, Mark mark) {
        if (one != null) {
            places.computeIfAbsent(one, first -> EnumSet.noneOf(Mark.class)).add(mark);
        }
    }

    /** Replaces all that is known, and touches no bundle. A drain gets its whole time again. */
    void restore(List<PluginVersion> versions, long nowNs) {
        byName.clear();
        drainer.draining().forEach(drainer::cancel);
        for (PluginVersion version : versions) {
            PluginBundle one = PluginBundle.of(version, nowNs);
            byName.computeIfAbsent(one.name(), PluginVersions::new).restore(one, version.marks());
            if (version.marks().contains(Mark.DRAINING)) {
                drainer.add(one);
            }
        }
        byName.values().removeIf(PluginVersions::isEmpty);
    }
}
