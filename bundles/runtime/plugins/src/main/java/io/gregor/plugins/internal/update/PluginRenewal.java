package io.gregor.plugins.internal.update;

import io.gregor.plugins.internal.deploy.DeployerParts;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.jar.JarIntake;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.plugins.internal.switching.StepTimes;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Takes over a shipped plugin. The new version starts beside the old one, and gets all requests at once when the update
 * is kept. Owned by the deployer thread.
 */
record PluginRenewal(Deployment deployment, NewBundles bundles, PluginBundle old, PluginBundle next)
        implements Takeover {
    /** Installs the other release's jar for the file of an enabled plugin. */
    static PluginRenewal install(Deployment deployment, NewBundles bundles, PluginBundle old, Path jar)
            throws RefusedChangeException, IOException {
        DeployerParts parts = deployment.parts();
        try {
            JarIntake.CheckedJar taken =
                    parts.shipped().inPlaceOf(old.file(), parts.intake().takeComplete(old.file()), jar);
            PluginBundle next = PluginBundle.ofJar(
                    taken.manifest(), old.file(), old.dropOrder(), parts.time().milliseconds());
            if (!next.name().equals(old.name())) {
                taken.delete();
                throw new RefusedChangeException("its jar holds plugin=" + next.name(), NewBundles.ADVICE);
            }
            parts.installer().install(next, taken);
            return new PluginRenewal(deployment, bundles, old, next);
        } catch (RefusedChangeException why) {
            throw BundleUpdate.naming(old.name(), why);
        }
    }

    @Override
    public String name() {
        return next.name();
    }

    @Override
    public void begin() throws RefusedChangeException {
        next.times(new StepTimes(deployment.parts().time().nanoseconds()));
        bundles.stage(next, bundles.unsatisfied(old));
        next.times().done("start", deployment.parts().time().nanoseconds());
    }

    @Override
    public void back() {
        deployment.parts().bundleSwitch().discard(next);
    }

    @Override
    public void keep() {
        deployment.renew(next);
    }
}
