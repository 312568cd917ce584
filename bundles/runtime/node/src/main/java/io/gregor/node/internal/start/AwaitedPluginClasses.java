package io.gregor.node.internal.start;

import io.gregor.internal.plugin.PluginClasses;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.shared.time.RunningTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Waits for the {@link PluginClasses} service. Keeps using it after it is unregistered, so that the node does not stop
 * with the {@code plugins} bundle. Shared: any thread; {@link #loader} blocks until the first service is bound.
 */
public final class AwaitedPluginClasses implements PluginClasses {
    private static final long LIMIT_MS = 30_000;

    private final CompletableFuture<PluginClasses> first = new CompletableFuture<>();
    private volatile PluginClasses last = () -> await().loader();

    /** Uses this service from now on. */
    public void bind(PluginClasses classes) {
        last = classes;
        first.complete(classes);
    }

    /** Ends the wait, because the node stops. */
    public void giveUp() {
        first.completeExceptionally(new IllegalStateException("the node stops"));
    }

    @Override
    public ClassLoader loader() {
        return last.loader();
    }

    private PluginClasses await() {
        try {
            return RunningTime.await(first, LIMIT_MS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InvalidSettingsException("the node stops");
        } catch (ExecutionException | TimeoutException missing) {
            throw new InvalidSettingsException(
                    "the plugins bundle, which loads the classes that the configuration names, is missing:"
                            + " check that the distribution is complete");
        }
    }
}
