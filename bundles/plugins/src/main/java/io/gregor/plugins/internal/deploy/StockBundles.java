package io.gregor.plugins.internal.deploy;

import io.gregor.internal.plugin.ManualBundles;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.BundleInstaller;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

/** Finds bundles of the distribution, and decides which of them a plugin may replace. Immutable. */
public final class StockBundles {
    /** These bundles keep their state elsewhere, or stay active until their last connection closes. */
    private static final List<String> REPLACEABLE = List.of("io.gregor.handlers-", "io.gregor.security-");

    private final BundleContext context;

    StockBundles(BundleContext context) {
        this.context = context;
    }

    /**
     * The bundle of the distribution with this symbolic name.
     *
     * @throws RefusedChangeException if it cannot be replaced while the node runs
     */
    Optional<Bundle> find(String name) throws RefusedChangeException {
        Optional<Bundle> found = installed(context, name);
        if (found.isPresent()) {
            checkReplaceable(name);
        }
        return found;
    }

    /** The distribution's bundle of this name. After an update there can be several: the active one, or else the newest. */
    public static Optional<Bundle> installed(BundleContext context, String name) {
        return Stream.of(context.getBundles())
                .filter(bundle -> name.equals(bundle.getSymbolicName()))
                .filter(bundle -> !String.valueOf(bundle.getLocation()).startsWith(BundleInstaller.LOCATION))
                .filter(bundle -> !ManualBundles.contain(bundle))
                .max(Comparator.comparing((Bundle bundle) -> bundle.getState() == Bundle.ACTIVE)
                        .thenComparingLong(Bundle::getBundleId));
    }

    static void checkReplaceable(String name) throws RefusedChangeException {
        if (REPLACEABLE.stream().noneMatch(name::startsWith)) {
            throw new RefusedChangeException(
                    "the distribution's own " + name + " cannot be replaced while the node runs, only "
                            + String.join("* and ", REPLACEABLE) + "* can",
                    "give the plugin another Bundle-SymbolicName, or put the jar into bundles/ of the distribution and"
                            + " start again");
        }
    }
}
