package io.gregor.plugins.internal.trial;

import io.gregor.internal.plugin.Plugins;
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
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;

/** Tells which versions of the plugins a node has. Shared: any thread; the work runs on the deployer thread. */
public final class PluginDigests {
    private final Deployment deployment;
    private final DeployerQueue deployer;
    private final Path history;

    /** The status asks every few seconds, so each version is read once. Owned by the deployer thread. */
    private final Map<PluginBundle, String> read = new WeakHashMap<>();

    private interface Reading<T> {
        T run() throws IOException;
    }

    public PluginDigests(Deployment deployment, DeployerQueue deployer, Path history) {
        this.deployment = deployment;
        this.deployer = deployer;
        this.history = history;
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
            String digest = read.get(version);
            if (digest == null) {
                digest = PluginFiles.identity(deployment.contentOf(version));
                read.put(version, digest);
            }
            return digest;
        } catch (IOException unreadable) {
            return Plugins.UNKNOWN_DIGEST;
        }
    }

    /** Compares a {@code .cfg} file with the copy that a rollout has left here, so that nobody needs a digest of its values. */
    public CompletableFuture<Boolean> hasRolledOut(Path cfg, String digest) {
        return onDeployer(() -> {
            Optional<Path> sent = new RolledOutPlugins(history).find(String.valueOf(cfg.getFileName()), digest);
            return sent.isPresent() && SaltedCfg.read(sent.get()).isIn(cfg);
        });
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
