package io.gregor.plugins;

import io.gregor.internal.node.NodeConfig;
import io.gregor.plugins.internal.code.PluginCode;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The installed plugin bundles, for the components that load classes from them. Shared: any thread; only the deployer
 * thread writes.
 */
@Component(service = DeployedBundles.class)
public final class DeployedBundles {
    private static final Logger LOGGER = LoggerFactory.getLogger(DeployedBundles.class);

    private final List<Runnable> afterSwitch = new CopyOnWriteArrayList<>();
    private volatile List<PluginCode> newestFirst = List.of();
    private volatile Supplier<CompletableFuture<Void>> installBarrier = () -> CompletableFuture.completedFuture(null);
    private volatile Supplier<@Nullable NodeConfig> config = () -> null;

    /** The configuration in effect, with which new instances are configured. */
    NodeConfig configOr(NodeConfig atStart) {
        return Objects.requireNonNullElse(config.get(), atStart);
    }

    /** Sets the source of {@link #configOr}. */
    void config(Supplier<@Nullable NodeConfig> inEffect) {
        config = inEffect;
    }

    /** Deployed and trial bundles, started or not. For each name the serving version comes first, then the newest. */
    List<PluginCode> newestFirst() {
        return newestFirst;
    }

    /** Waits until all jars found so far are installed. */
    void awaitInstalled(Duration limit) {
        try {
            installBarrier.get().get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException late) {
            LOGGER.warn("jars of deploy/ are not installed yet: waitedMs={}", limit.toMillis());
        }
    }

    /** Sets the source of the futures that {@link #awaitInstalled} waits for. */
    void installBarrier(Supplier<CompletableFuture<Void>> whenInstalled) {
        installBarrier = whenInstalled;
    }

    /** Adds an action that the deployer thread runs whenever the installed or serving bundles change. */
    void afterSwitch(Runnable action) {
        afterSwitch.add(action);
    }

    void forget(Runnable action) {
        afterSwitch.remove(action);
    }

    void replace(List<PluginCode> bundles) {
        if (!bundles.equals(newestFirst)) {
            newestFirst = List.copyOf(bundles);
            afterSwitch.forEach(Runnable::run);
        }
    }
}
