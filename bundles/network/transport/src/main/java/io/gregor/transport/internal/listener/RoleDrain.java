package io.gregor.transport.internal.listener;

import io.gregor.internal.transport.ListenersDrain;
import io.gregor.shared.change.PreparedChanges;
import io.gregor.transport.internal.connection.TransportContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Drains all listeners of a role as if they were removed, but leaves them registered. Shared: any thread. */
final class RoleDrain implements ListenersDrain {
    private static final long ACCEPTOR_END_MS = 5_000;

    private final SocketServer socketServer;
    private final TransportContext transport;

    RoleDrain(SocketServer socketServer, TransportContext transport) {
        this.socketServer = socketServer;
        this.transport = transport;
    }

    @Override
    public CompletableFuture<String> drain() {
        socketServer.drained();
        List<Listener> listeners = socketServer.live();
        listeners.forEach(listener -> listener.setup().acceptor().finish());
        return PreparedChanges.joinReports(listeners.stream().map(this::drain).toList(), "\n");
    }

    private CompletableFuture<String> drain(Listener listener) {
        Acceptor acceptor = listener.setup().acceptor();
        try {
            acceptor.awaitEnd(ACCEPTOR_END_MS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        acceptor.close();
        return listener.drain(transport.settings().drainTimeoutMs()).thenApply(report -> {
            socketServer.forget(listener);
            return "listener=" + listener.name() + " " + report;
        });
    }
}
