package io.gregor.plugins.internal.deploy;

import io.gregor.internal.plugin.ManualBundles;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.BundleInstaller;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

/** Finds bundles of the distribution, and decides which of them a plugin may replace. Immutable. */
public final class StockBundles {
    /** The manifest header in which a bundle of the distribution says how it is replaced. */
    public static final String UPDATE_HEADER = "Gregor-Update";

    /** Such a bundle keeps its state elsewhere, or stays active until its last connection closes. */
    public static final String SIDE_BY_SIDE = "side-by-side";

    private final BundleContext context;

    StockBundles(BundleContext context) {
        this.context = context;
    }

    /**
     * The bundle of the distribution with this symbolic name.
     *
     * @throws RefusedChangeException if a plugin may not replace it
     */
    Optional<Bundle> find(String name) throws RefusedChangeException {
        Optional<Bundle> found = installed(context, name);
        if (found.isPresent() && !SIDE_BY_SIDE.equals(updateHeader(found.get()))) {
            throw new RefusedChangeException(
                    "the distribution's own " + name + " cannot be replaced while the node runs, except by an update",
                    "give the plugin another Bundle-SymbolicName, or put the jar into a release and run gregor update");
        }
        return found;
    }

    /** The distribution's bundle of this name. After an update there can be several: the active one, or else the newest. */
    public static Optional<Bundle> installed(BundleContext context, String name) {
        return Stream.of(context.getBundles())
                .filter(bundle -> name.equals(bundle.getSymbolicName()))
                .filter(bundle -> !isPlugin(bundle))
                .filter(bundle -> !ManualBundles.contain(bundle))
                .max(Comparator.comparing((Bundle bundle) -> bundle.getState() == Bundle.ACTIVE)
                        .thenComparingLong(Bundle::getBundleId));
    }

    /** The bundle's {@link #UPDATE_HEADER}; null if it has none, or is a plugin. */
    public static @Nullable String updateHeader(Bundle bundle) {
        return isPlugin(bundle) ? null : bundle.getHeaders("").get(UPDATE_HEADER);
    }

    private static boolean isPlugin(Bundle bundle) {
        return String.valueOf(bundle.getLocation()).startsWith(BundleInstaller.LOCATION);
    }
}
