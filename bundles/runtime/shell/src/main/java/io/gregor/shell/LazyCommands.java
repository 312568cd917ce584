package io.gregor.shell;

import io.gregor.internal.node.EngineThread;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.service.component.ComponentContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * Keeps the loading of the commands out of a node's start. The first command activates the {@link CommandRegistry}, or
 * else a timer does, for bundles that call Gogo themselves. In a running node it is activated at once, so that an
 * update sees its faults. Shared: any thread.
 */
@Component(
        service = LazyCommands.class,
        immediate = true,
        reference = @Reference(name = "registry", service = CommandRegistry.class))
public final class LazyCommands {
    private static final Duration DELAY = Duration.ofSeconds(5);

    private final ComponentContext component;
    private final CountDownLatch settled = new CountDownLatch(1);
    private volatile @Nullable CommandRegistry loaded;

    /** Called by Declarative Services. */
    @Activate
    public LazyCommands(ComponentContext component) {
        this.component = component;
    }

    @Activate
    void activate() {
        if (component.getBundleContext().getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STARTING) {
            EngineThread.daemon("gregor-shell-loader", this::loadLater).start();
        } else {
            load();
        }
    }

    /** Waits until the commands are loaded. */
    CommandRegistry registry() {
        if (loaded == null) {
            load();
        }
        return Objects.requireNonNull(loaded, "the shell has stopped before its first command");
    }

    private void load() {
        CommandRegistry registry = component.locateService("registry");
        if (registry != null) {
            loaded = registry;
        }
        settled.countDown();
    }

    private void loadLater() {
        try {
            if (!settled.await(DELAY.toMillis(), TimeUnit.MILLISECONDS)) {
                load();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    @Deactivate
    void close() {
        settled.countDown();
    }
}
