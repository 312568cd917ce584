package io.gregor.plugins.internal.judge;

import io.gregor.internal.plugin.Plugins.RoleAccount;
import io.gregor.internal.plugin.ServingBundles.KeyAccount;
import io.gregor.plugins.internal.judge.TrialSample.FilterTally;
import io.gregor.plugins.internal.judge.TrialSample.ServedKey;
import io.gregor.plugins.internal.judge.TrialSample.Tally;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.plugins.internal.switching.RoleServingStates;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the counters of a plugin on trial and of the bundles that it would replace. Owned by the deployer thread. */
public final class TrialCounters {
    private final RoleServingStates servingStates;

    public TrialCounters(RoleServingStates servingStates) {
        this.servingStates = servingStates;
    }

    /**
     * Takes a sample.
     *
     * @param plugin the bundle on trial
     * @param others the other bundles on trial, which are excluded from the comparison
     * @param previous the bundle of the same name that serves; null if there is none
     */
    public TrialSample read(long nowMs, PluginBundle plugin, Set<Long> others, @Nullable PluginBundle previous) {
        long trial = plugin.bundleId();
        Map<ServedKey, Tally> own = new HashMap<>();
        Map<ServedKey, Tally> rest = new HashMap<>();
        servingStates.accountsByKey().forEach((role, accounts) -> {
            for (KeyAccount account : accounts) {
                Tally tally = new Tally(account.requests(), account.failures(), account.errors(), account.timeNs());
                ServedKey key = new ServedKey(role, account.apiKey());
                if (account.bundleId() == trial) {
                    own.merge(key, tally, Tally::plus);
                } else if (!others.contains(account.bundleId())) {
                    rest.merge(key, tally, Tally::plus);
                }
            }
        });
        FilterTally previousFilters = previous == null ? FilterTally.NONE : filters(previous.bundleId());
        return new TrialSample(
                nowMs,
                own,
                rest,
                filters(trial),
                previousFilters,
                out(plugin, previous),
                servingStates.lateness(trial));
    }

    /**
     * Dispatch identifies filters by bundle name and version. If both bundles have the same, a disabled filter cannot
     * be attributed.
     */
    private List<String> out(PluginBundle plugin, @Nullable PluginBundle previous) {
        boolean isDistinguishable = previous == null || !previous.toString().equals(plugin.toString());
        return isDistinguishable ? servingStates.disabledFilters(plugin.toString()) : List.of();
    }

    private FilterTally filters(long bundleId) {
        return servingStates.accounts(bundleId).stream()
                .map(RoleAccount::account)
                .map(account -> new FilterTally(account.filterCalls(), account.filterFaults(), account.filterNs()))
                .reduce(FilterTally.NONE, FilterTally::plus);
    }
}
