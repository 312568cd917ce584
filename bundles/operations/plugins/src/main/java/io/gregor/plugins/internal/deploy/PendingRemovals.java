package io.gregor.plugins.internal.deploy;

import io.gregor.internal.plugin.Plugins.Outcome;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The {@code plugin:remove} commands that wait for the previous version to serve again. Owned by the deployer thread.
 */
final class PendingRemovals {
    private final List<Removal> all = new ArrayList<>();

    /**
     * Adds a plugin whose jar was removed.
     *
     * @param name all versions of its name; null if the jar was refused before installation
     */
    void add(PluginBundle plugin, @Nullable PluginVersions name, CompletableFuture<Outcome> outcome) {
        all.add(new Removal(plugin, name, outcome));
    }

    /** Completes the commands whose switch has finished. */
    void poll() {
        all.removeIf(Removal::endIfDone);
    }

    /** Completes all commands, because the deployer stops. */
    void end() {
        poll();
        all.forEach(one -> one.outcome()
                .complete(
                        new Outcome(true, "removed: plugin=" + one.plugin() + "; plugin:list shows when it has left")));
        all.clear();
    }

    private record Removal(PluginBundle plugin, @Nullable PluginVersions all, CompletableFuture<Outcome> outcome) {
        boolean endIfDone() {
            if (all != null && (all.serving() == plugin || all.candidate() != null)) {
                return false;
            }
            PluginBundle next = all == null ? null : all.serving();
            String text = "removed: plugin=" + plugin + " now=" + (next == null ? "none" : next);
            return outcome.complete(new Outcome(true, text));
        }
    }
}
