package io.gregor.http;

import com.sun.net.httpserver.HttpHandler;
import io.gregor.http.internal.HttpsCertificates;
import io.gregor.http.internal.OpenListeners;
import io.gregor.http.internal.Routes;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.http.HttpListeners;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Readiness;
import io.gregor.internal.security.Certificates;
import io.gregor.shared.services.ServiceRegistrations;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Opens the listeners of {@code gregor.http.listeners}, and routes to the handler services. Shared: any thread. */
@Component(immediate = true, service = HttpListeners.class)
public final class NodeHttpListeners implements HttpListeners {
    private final NodeConfig config;
    private final Routes routes;
    private final OpenListeners listeners;
    private final ServiceRegistrations services;

    /** Called by Declarative Services. */
    @Activate
    public NodeHttpListeners(BundleContext context, @Reference NodeConfig config, @Reference Readiness readiness) {
        this.config = config;
        this.routes = new Routes(readiness::state);
        this.listeners = new OpenListeners(routes);
        this.services = new ServiceRegistrations(context);
    }

    @Activate
    void start() {
        EngineThread.run(() -> listeners.follow(config));
        services.add(NodeReconfigurable.class, listeners);
        services.add(Certificates.class, new HttpsCertificates(listeners));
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
        return listeners.addresses();
    }

    @Deactivate
    void stop() {
        services.close();
        listeners.close();
    }
}
