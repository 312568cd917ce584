package io.gregor.plugins;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.resident.plugins.PluginsState;
import io.gregor.internal.resident.plugins.PluginsState.PluginCode;
import io.gregor.plugins.internal.code.OwnClasses;
import io.gregor.shared.time.RunningTime;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The installed plugin bundles, for the components that load classes from them. It takes and leaves the {@link
 * PluginsState}, since all other components depend on it. Shared: any thread; only the deployer thread writes.
 */
@Component(immediate = true, service = DeployedBundles.class)
public final class DeployedBundles {
    private static final Logger LOGGER = LoggerFactory.getLogger(DeployedBundles.class);

    private final List<Runnable> afterSwitch = new CopyOnWriteArrayList<>();
    private final Handover handover;
    private final Slot<PluginsState> slot;
    private final boolean isResumed;
    private final PluginsState state;
    private volatile Supplier<CompletableFuture<Void>> installBarrier = () -> CompletableFuture.completedFuture(null);
    private volatile Supplier<@Nullable NodeConfig> config = () -> null;

    @Activate
    public DeployedBundles(@Reference Handover handover) {
        this.handover = handover;
        slot = handover.slot(PluginsState.class);
        isResumed = slot.left().isPresent();
        state = slot.left().orElseGet(PluginsState::empty);
    }

    /** A replaced version stays installed for a while, and must not run beside its successor if it is started by hand. */
    @Activate
    void activate() {
        if (!isResumed && handover.lasting().getServiceReference(Plugins.class) != null) {
            throw new IllegalStateException("another version of io.gregor.plugins runs; stop this one again");
        }
        slot.taken();
    }

    @Deactivate
    void deactivate(BundleContext context) {
        if (handover.isNodeRunning()) {
            OwnClasses.load(context.getBundle());
        }
        slot.leave(state, handover.services("plugins")::close);
    }

    PluginsState state() {
        return state;
    }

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
        return Objects.requireNonNull(state.code().get());
    }

    /** Waits until all jars found so far are installed. A predecessor has done that, and its update may wait for us. */
    void awaitInstalled(Duration limit) {
        if (isResumed) {
            return;
        }
        try {
            RunningTime.await(installBarrier.get(), limit.toMillis());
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
        if (!bundles.equals(newestFirst())) {
            state.code().set(List.copyOf(bundles));
            afterSwitch.forEach(Runnable::run);
        }
    }
}
