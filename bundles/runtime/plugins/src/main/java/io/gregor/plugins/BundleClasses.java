package io.gregor.plugins;

import io.gregor.internal.plugin.PluginClasses;
import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.plugins.internal.named.BundleClassLoader;
import java.time.Duration;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Provides the class loader that finds plugin classes by name. Shared: any thread; see {@code loader}.
 *
 * <p>The JVM permanently caches which class a loader returned for a name. This component therefore creates a new loader
 * whenever the bundles change. Otherwise a replaced class would stay in use.
 */
@Component
public final class BundleClasses implements PluginClasses {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final DeployedBundles deployed;
    private volatile boolean isInstalled;
    private volatile Known known = new Known(List.of(), new BundleClassLoader(List::of));

    @Activate
    public BundleClasses(@Reference DeployedBundles deployed) {
        this.deployed = deployed;
    }

    /** The first call waits until the jars present at startup are installed. */
    @Override
    public ClassLoader loader() {
        if (!isInstalled) {
            deployed.awaitInstalled(LIMIT);
            isInstalled = true;
        }
        List<PluginCode> now = deployed.newestFirst();
        Known last = known;
        if (last.bundles() != now) {
            last = new Known(now, new BundleClassLoader(deployed.state().code()::get));
            known = last;
        }
        return last.loader();
    }

    /** A loader and the bundles for which it was created. Immutable. */
    private record Known(List<PluginCode> bundles, ClassLoader loader) {}
}
