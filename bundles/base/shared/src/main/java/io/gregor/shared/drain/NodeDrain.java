package io.gregor.shared.drain;

import io.gregor.internal.broker.ControlledShutdown;
import io.gregor.internal.transport.ListenersDrain;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Moves the leaders, and then the clients, from a node that is no longer ready. Immutable. */
public final class NodeDrain {
    private NodeDrain() {}

    /**
     * Blocks while the leaders move. A node without a broker has neither service.
     *
     * @param listeners asked after the move, which can take minutes
     * @return as {@link ListenersDrain#drain}; an empty text without listeners
     */
    public static CompletableFuture<String> run(
            @Nullable ControlledShutdown broker,
            Supplier<@Nullable ListenersDrain> listeners,
            Consumer<String> progress) {
        if (broker != null) {
            progress.accept(broker.run() ? "leaders moved" : "leaders not moved: no controller has confirmed it");
        }
        ListenersDrain open = listeners.get();
        return open == null ? CompletableFuture.completedFuture("") : open.drain();
    }
}
