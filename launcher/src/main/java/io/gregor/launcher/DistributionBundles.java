package io.gregor.launcher;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.osgi.framework.Bundle;

/** Tells the bundles of the distribution from all others, and knows which of them are essential. Immutable. */
final class DistributionBundles {
    /** The node serves on without these bundles, or lets requests wait for them. They continue after a restart. */
    private static final List<String> RESTARTABLE = List.of(
            "io.gregor.handlers-",
            "io.gregor.security-",
            "io.gregor.quotas",
            "io.gregor.telemetry",
            "io.gregor.cluster",
            "io.gregor.shell",
            "io.gregor.http",
            "io.gregor.prometheus",
            "io.gregor.console",
            "org.apache.felix.gogo.",
            "org.apache.felix.fileinstall");

    private final Set<String> locations;

    DistributionBundles(List<PlacedBundle> bundles) {
        locations = bundles.stream().map(PlacedBundle::location).collect(Collectors.toUnmodifiableSet());
    }

    /** False for plugins and for bundles that were installed in the shell. */
    boolean contains(Bundle bundle) {
        return locations.contains(bundle.getLocation());
    }

    /** Whether the node ends when this bundle stops. */
    boolean isEssential(Bundle bundle) {
        String name = String.valueOf(bundle.getSymbolicName());
        return contains(bundle) && RESTARTABLE.stream().noneMatch(name::startsWith);
    }
}
