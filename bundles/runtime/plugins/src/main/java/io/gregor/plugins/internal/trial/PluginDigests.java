package io.gregor.plugins.internal.trial;

import io.gregor.internal.plugin.Plugins.Origin;
import io.gregor.plugins.internal.deploy.DeployerQueue;
import io.gregor.plugins.internal.deploy.Deployment;
import io.gregor.plugins.internal.switching.PluginBundle;
import io.gregor.shared.properties.PluginFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Tells which versions of the plugins a node has. Shared: any thread; the work runs on the deployer thread. */
public record PluginDigests(Deployment deployment, DeployerQueue deployer, Path history) {
    /** In place of the digest of a version whose file has gone or is being written. It equals no other. */
    private static final String UNKNOWN = "unknown";

    private interface Reading<T> {
        T run() throws IOException;
    }

    /** Yields the digest of each serving plugin, or an empty text for one that follows the release. */
    public CompletableFuture<Map<String, String>> ofServing() {
        return onDeployer(() -> {
            Map<String, String> all = new TreeMap<>();
            for (PluginBundle listed : deployment.shown()) {
                PluginBundle serving = deployment.serving(listed.name());
                if (serving != null && !serving.isStock()) {
                    all.computeIfAbsent(serving.name(), name -> digest(serving));
                }
            }
            return all;
        });
    }

    private String digest(PluginBundle version) {
        if (version.origin() == Origin.RUNNING_RELEASE || version.origin() == Origin.OTHER_RELEASE) {
            return "";
        }
        try {
            return PluginFiles.identity(
                    deployment.parts().intake().sources().contentOf(version.file(), version.version()));
        } catch (IOException unreadable) {
            return UNKNOWN;
        }
    }

    /** Finds the copy of a version that a rollout has replaced. */
    public CompletableFuture<Optional<Path>> replaced(String name, String digest) {
        return onDeployer(() -> new ReplacedPlugins(history).withIdentity(name, digest));
    }

    private <T> CompletableFuture<T> onDeployer(Reading<T> reading) {
        CompletableFuture<T> result = new CompletableFuture<>();
        deployer.submit(
                () -> {
                    try {
                        result.complete(reading.run());
                    } catch (IOException | RuntimeException fault) {
                        result.completeExceptionally(fault);
                    }
                },
                () -> result.completeExceptionally(new IllegalStateException(DeployerQueue.STOPPED)));
        return result;
    }
}
