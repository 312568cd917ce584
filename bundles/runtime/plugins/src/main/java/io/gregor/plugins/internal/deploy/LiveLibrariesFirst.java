package io.gregor.plugins.internal.deploy;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.hooks.resolver.ResolverHook;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleRequirement;
import org.osgi.framework.wiring.BundleRevision;

/**
 * Lets a plugin import from a retained library only what it must have and gets nowhere else. The framework would prefer the
 * highest version, also after a rollback. What a plugin has imported before comes first. Immutable.
 */
record LiveLibrariesFirst(List<Bundle> retained, FormerImports former) implements ResolverHook {
    @Override
    public void filterMatches(BundleRequirement need, Collection<BundleCapability> offers) {
        if (former.narrow(need, offers, retained)) {
            return;
        }
        Bundle asks = need.getRevision().getBundle();
        Predicate<BundleCapability> isRetained =
                offer -> retained.contains(offer.getRevision().getBundle());
        boolean isOptional =
                Constants.RESOLUTION_OPTIONAL.equals(need.getDirectives().get(Constants.RESOLUTION_DIRECTIVE));
        if (!retained.contains(asks) && (isOptional || !offers.stream().allMatch(isRetained))) {
            offers.removeIf(isRetained);
        }
    }

    @Override
    public void filterResolvable(Collection<BundleRevision> candidates) {
        // All may resolve.
    }

    @Override
    public void filterSingletonCollisions(BundleCapability singleton, Collection<BundleCapability> collisions) {
        // The hook that isolates versions decides this.
    }

    @Override
    public void end() {
        // There is no state to release.
    }
}
