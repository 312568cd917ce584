package io.gregor.transport;

import io.gregor.internal.plugin.BundleUse;
import io.gregor.internal.plugin.ServingState;
import io.gregor.transport.internal.listener.SocketServer;
import io.gregor.transport.internal.security.SecurityServices;
import java.util.List;
import java.util.Map;

/**
 * Tells the deployer which bundles secure a role's connections, and learns which of them may serve. Shared: any thread.
 *
 * @param onChange lets the listeners take the services that serve now
 */
record SecurityUse(SocketServer socketServer, SecurityServices security, Runnable onChange) implements BundleUse {
    @Override
    public List<String> listenersOf(long bundleId) {
        return socketServer.listenersOf(bundleId);
    }

    @Override
    public long inUse(long bundleId) {
        return socketServer.transport().securityBundles().inUse(bundleId);
    }

    @Override
    public void servingStates(Map<Long, ServingState> servingStates) {
        security.servingStates(servingStates);
        onChange.run();
    }
}
