package io.gregor.plugins.internal.update;

import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes over a bundle of which only one version can run, because it owns a port or MBeans. Owned by the deployer thread. */
final class StopAndStart implements Takeover {
    private static final Logger LOGGER = LoggerFactory.getLogger(StopAndStart.class);

    private final DeployerParts parts;
    private final NewBundles bundles;
    private final PluginBundle old;
    private final PluginBundle next;
    private final Runnable onKept;
    private Set<String> excused = Set.of();
    private boolean hasBegun;

    /** {@link #keep} only calls {@code onKept}, and leaves it to that to uninstall the old version. */
    StopAndStart(DeployerParts parts, NewBundles bundles, PluginBundle old, PluginBundle next, Runnable onKept) {
        this.parts = parts;
        this.bundles = bundles;
        this.old = old;
        this.next = next;
        this.onKept = onKept;
    }

    @Override
    public String name() {
        return next.name();
    }

    @Override
    public void begin() throws RefusedChangeException {
        excused = bundles.unsatisfied(old);
        int httpListeners = bundles.httpListeners();
        hasBegun = true;
        long beganMs = parts.time().hiResClockMs();
        parts.drainer().stopNow(old);
        bundles.start(next, excused);
        bundles.awaitHttpListeners(httpListeners);
        LOGGER.info("bundle serves: bundle={} pauseMs={}", next, parts.time().hiResClockMs() - beganMs);
    }

    @Override
    public void back() throws RefusedChangeException {
        bundles.uninstall(next);
        if (!hasBegun || bundles.isNodeStopping()) {
            return;
        }
        bundles.start(old, excused);
    }

    @Override
    public void keep() {
        onKept.run();
    }
}
