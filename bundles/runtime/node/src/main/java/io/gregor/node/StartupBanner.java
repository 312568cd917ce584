package io.gregor.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.http.HttpListeners;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.node.Role;
import io.gregor.internal.transport.BoundListeners;
import io.gregor.internal.transport.ListenersOpen;
import io.gregor.internal.transport.TransportView;
import io.gregor.node.internal.start.NodeStart;
import io.gregor.node.internal.start.StartupBannerText;
import io.gregor.shared.listener.Waiting;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prints the ready block once, when every role of the node takes requests, and the node has the metadata of its quorum. Shared: the threads that register and
 * unregister the roles' services.
 */
@Component(
        immediate = true,
        service = {})
public final class StartupBanner {
    private static final Logger LOGGER = LoggerFactory.getLogger(StartupBanner.class);

    private final NodeConfig config;
    private final StartupBannerText text;
    private final boolean hasConsole;
    private final long startedNs;
    private final Object lock = new Object();

    @GuardedBy("lock")
    private final Set<Role> ready = EnumSet.noneOf(Role.class);

    @GuardedBy("lock")
    private final Map<Role, BoundListeners> bound = new EnumMap<>(Role.class);

    @GuardedBy("lock")
    private boolean isPrinted = true;

    /** A broker takes requests only when it has the metadata. A controller takes them earlier, for the election. */
    private volatile boolean hasMetadata;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable HttpListeners http;

    @Reference(target = "(role=broker)", cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable TransportView transport;

    /** Waits for the roles of this node. */
    @Activate
    public StartupBanner(
            BundleContext context,
            @Reference Map.Entry<Map<String, Object>, NodeConfig> config,
            @Reference NodeIdentity identity) {
        this.config = config.getValue();
        hasMetadata = this.config.roles().contains(Role.BROKER);
        Object started = config.getKey().get(NodeStart.STARTED_NS);
        startedNs = started instanceof Long ns ? ns : System.nanoTime();
        hasConsole = !"false".equals(context.getProperty("gregor.console"));
        // The copy that an update leaves in the home has no tools.
        String installed = context.getProperty("gregor.installed");
        String distribution = installed == null ? context.getProperty("gregor.dist") : installed;
        text = new StartupBannerText(this.config, identity, Path.of(distribution == null ? "" : distribution));
    }

    /** Runs after the first bind methods. Roles that are ready by then were so for a predecessor, which has printed. */
    @Activate
    void activate() {
        synchronized (lock) {
            isPrinted = ready.containsAll(config.roles());
        }
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindReady(ListenersOpen latch, Map<String, Object> properties) {
        synchronized (lock) {
            ready.add(Role.of(properties));
        }
        printWhenReady();
    }

    void unbindReady(ListenersOpen latch, Map<String, Object> properties) {
        synchronized (lock) {
            ready.remove(Role.of(properties));
        }
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindBound(BoundListeners listeners, Map<String, Object> properties) {
        synchronized (lock) {
            bound.put(Role.of(properties), listeners);
        }
        printWhenReady();
    }

    void unbindBound(BoundListeners listeners, Map<String, Object> properties) {
        synchronized (lock) {
            bound.remove(Role.of(properties), listeners);
        }
    }

    @Reference(
            target = "(role=controller)",
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC)
    void bindMetadata(ServedMetadata metadata) {
        var _ = metadata.await(image -> !image.isEmpty(), Integer.MAX_VALUE).thenRun(() -> {
            hasMetadata = true;
            printWhenReady();
        });
    }

    void unbindMetadata(ServedMetadata removed) {}

    private void printWhenReady() {
        HttpListeners listeners = http;
        List<URI> httpAddresses = listeners == null ? List.of() : listeners.addresses();
        List<String> waiting =
                Optional.ofNullable(transport).map(Waiting::names).orElse(List.of());
        String banner;
        synchronized (lock) {
            if (isPrinted
                    || !hasMetadata
                    || !ready.containsAll(config.roles())
                    || !bound.keySet().containsAll(config.roles())) {
                return;
            }
            isPrinted = true;
            banner = text.of(bound, httpAddresses, waiting);
        }
        LOGGER.info(
                "node is ready: node={} tookMs={}",
                config.nodeId(),
                Duration.ofNanos(System.nanoTime() - startedNs).toMillis());
        if (hasConsole) {
            System.out.println(banner);
        }
    }
}
