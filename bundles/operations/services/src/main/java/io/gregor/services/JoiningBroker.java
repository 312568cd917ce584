package io.gregor.services;

import io.gregor.api.RequestFilter;
import io.gregor.api.cluster.Clients;
import io.gregor.internal.cluster.PeerOperation;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.metadata.MetadataFeed;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
import io.gregor.internal.plugin.GuardrailWait;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.transport.ListenersOpen;
import io.gregor.services.internal.ClientHold;
import io.gregor.services.internal.MissingGuardrails;
import io.gregor.services.internal.MissingGuardrails.Peer;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.metadata.PublisherInstallation;
import io.gregor.shared.services.ServiceRegistrations;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the clients of a broker that starts without the plugin for the cluster's guard rails, until a rollout has caught
 * up with it. It does nothing unless its first metadata has such a rule. That image comes before the one that unfences
 * the broker, so no client is earlier. Shared: any thread; the checks run on a thread of their own.
 */
@Component(
        immediate = true,
        service = {GuardrailWait.class, PeerOperation.class},
        property = PeerOperation.NAME + "=" + JoiningBroker.OPERATION)
public final class JoiningBroker implements GuardrailWait, PeerOperation, MetadataPublisher {
    static final String OPERATION = "node.guardrails";

    private static final Logger LOGGER = LoggerFactory.getLogger(MissingGuardrails.class);
    private static final String PLUGIN = "io.gregor.guardrails";
    private static final String RULES = "guardrails.";
    private static final Duration CALL_LIMIT = Duration.ofSeconds(3);
    private static final long STARTING_MS = 20;
    private static final long HOLDING_MS = 500;
    private static final long SERVING_MS = 5_000;

    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, EngineThread.daemons("gregor-joining-"), new ThreadPoolExecutor.DiscardPolicy());
    private final MissingGuardrails missing;
    private final ServiceRegistrations hold;
    private final PublisherInstallation installation;
    private final NodeConfig config;
    private final Clients clients;
    private final Metrics metrics;
    private final MetricName gauge;
    private volatile @Nullable MetadataImage image;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Peers peers;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable Plugins plugins;

    @Reference(target = "(role=broker)", cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable ListenersOpen open;

    /** Called by Declarative Services. */
    @Activate
    public JoiningBroker(
            BundleContext context,
            @Reference Handover handover,
            @Reference NodeConfig config,
            @Reference MetadataFeed feed,
            @Reference Clients clients,
            @Reference Metrics metrics) {
        this.config = config;
        this.clients = clients;
        this.metrics = metrics;
        missing = new MissingGuardrails(config.values().getInt(GregorConfigs.GUARDRAILS_WAIT_MS_CONFIG));
        hold = new ServiceRegistrations(context, Role.BROKER);
        installation = new PublisherInstallation(feed, this);
        gauge = metrics.metricName(
                "guardrails-missing", "gregor-node", "1 if this broker serves without the cluster's guard rails.");
        if (handover.isUpdating()) {
            missing.end();
        }
    }

    @Activate
    void start() {
        if (open != null) {
            missing.end(); // only this bundle starts, and the broker has clients already
        }
        if (config.roles().contains(Role.BROKER)) {
            metrics.addMetric(gauge, (Gauge<Integer>) (settings, nowMs) -> alert().isPresent() ? 1 : 0);
            var unused = installation.install();
        }
    }

    @Deactivate
    void stop() {
        installation.removeAndWait(
                CALL_LIMIT.toMillis(), fault -> LOGGER.debug("publisher could not be removed", fault));
        thread.shutdownNow();
        hold.close();
        metrics.removeMetric(gauge);
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage next, LoaderManifest manifest) {
        boolean isFirst = image == null;
        image = next;
        if (isFirst && isLacking()) {
            if (holdsClients()) {
                hold.add(RequestFilter.class, new ClientHold(missing.released(), clients), ClientHold.PROPERTIES);
                var unused = missing.released().thenRun(hold::close);
            }
            thread.execute(this::check);
        } else if (isFirst) {
            missing.end();
        }
    }

    private void check() {
        if (!isLacking()) {
            missing.end();
            thread.shutdown();
        } else if (open == null || plugins == null) {
            var unused = thread.schedule(this::check, STARTING_MS, TimeUnit.MILLISECONDS);
        } else if (missing.update(askBrokers(), Time.SYSTEM.hiResClockMs())) {
            var unused = thread.schedule(this::check, holdsClients() ? HOLDING_MS : SERVING_MS, TimeUnit.MILLISECONDS);
        } else {
            thread.shutdown();
        }
    }

    private boolean isLacking() {
        return Objects.requireNonNull(image)
                        .configs()
                        .configMapForResource(new ConfigResource(ConfigResource.Type.BROKER, ""))
                        .keySet()
                        .stream()
                        .anyMatch(key -> key.startsWith(RULES))
                && !runsPlugin();
    }

    private boolean runsPlugin() {
        Plugins known = plugins;
        try {
            return known != null
                    && known.list().stream()
                            .anyMatch(one -> one.name().equals(PLUGIN) && one.state() == Plugins.State.LIVE);
        } catch (IllegalStateException uninstalledMeanwhile) {
            return false;
        }
    }

    private List<Peer> askBrokers() {
        Peers known = peers;
        if (known == null) {
            return List.of(Peer.SILENT);
        }
        List<CompletableFuture<Peer>> answers = known.nodes().stream()
                .filter(node ->
                        node.isGregor() && !node.isLocal() && node.roles().contains(Role.BROKER))
                .map(node -> node.isFenced() ? CompletableFuture.completedFuture(Peer.FENCED) : ask(known, node.id()))
                .toList();
        return answers.stream().map(CompletableFuture::join).toList();
    }

    /** Never throws or fails, because the checks must go on until they let the clients in. */
    private static CompletableFuture<Peer> ask(Peers peers, int node) {
        return CompletableFuture.completedFuture(node)
                .thenCompose(id -> peers.call(id, OPERATION, new byte[0], CALL_LIMIT))
                .thenApply(answer -> answer[0] == 0 ? Peer.LACKS_IT : Peer.RUNS_IT)
                .exceptionally(fault -> Peer.SILENT);
    }

    @Override
    public boolean needsSecret(String operation) {
        return false;
    }

    @Override
    public CompletableFuture<byte[]> run(String operation, int callerId, byte[] payload) {
        return CompletableFuture.completedFuture(new byte[] {(byte) (runsPlugin() ? 1 : 0)});
    }

    @Override
    public boolean holdsClients() {
        return !missing.released().isDone();
    }

    @Override
    public Optional<String> alert() {
        return missing.alert();
    }

    @Override
    public String name() {
        return "JoiningBroker";
    }

    @Override
    public void close() {}
}
