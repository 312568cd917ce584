package io.gregor.http;

import com.sun.net.httpserver.HttpHandler;
import io.gregor.http.internal.HttpListener;
import io.gregor.http.internal.Routes;
import io.gregor.internal.http.HttpAddresses;
import io.gregor.internal.http.HttpListeners;
import io.gregor.internal.node.GregorConfigs;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Readiness;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the listeners of {@code gregor.http.listeners}, and routes to the handler services. Shared: any thread. */
@Component(immediate = true, service = HttpListeners.class)
public final class NodeHttpListeners implements HttpListeners {
    private static final Logger LOGGER = LoggerFactory.getLogger(NodeHttpListeners.class);

    private final Routes routes;
    private final List<HttpListener> listeners = new CopyOnWriteArrayList<>();

    /** A listener that cannot be opened does not stop the node. */
    @Activate
    public NodeHttpListeners(@Reference NodeConfig config, @Reference Readiness readiness) {
        routes = new Routes(readiness);
        for (URI address : HttpAddresses.parse(config.values().getList(GregorConfigs.HTTP_LISTENERS_CONFIG))) {
            try {
                if (address.getScheme().equals("https")) {
                    throw new IOException("https is not supported");
                }
                listeners.add(HttpListener.open(address, routes));
            } catch (IOException refused) {
                LOGGER.warn(
                        "{}={} cannot be opened, the node runs without it: {}; choose another address",
                        GregorConfigs.HTTP_LISTENERS_CONFIG,
                        address,
                        refused.getMessage());
            }
        }
    }

    @Reference(
            target = "(" + PATH + "=/*)",
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC)
    void bindHandler(HttpHandler handler, Map<String, Object> properties) {
        paths(properties).forEach(path -> routes.add(path, handler));
    }

    void unbindHandler(HttpHandler handler, Map<String, Object> properties) {
        paths(properties).forEach(path -> routes.remove(path, handler));
    }

    private static List<String> paths(Map<String, Object> properties) {
        Object value = properties.get(PATH);
        return value instanceof String[] several ? List.of(several) : List.of(String.valueOf(value));
    }

    @Override
    public List<URI> addresses() {
        return listeners.stream().map(HttpListener::address).toList();
    }

    @Deactivate
    void stop() {
        listeners.forEach(HttpListener::close);
    }
}
