package io.gregor.node.internal.start;

import io.gregor.engine.coordinator.LiveValues;
import io.gregor.internal.handover.Handover;
import io.gregor.internal.handover.LastingServices;
import io.gregor.internal.handover.Slot;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.HeapBudget;
import io.gregor.internal.node.HeapShares;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.plugin.PluginClasses;
import io.gregor.internal.resident.node.HeapBounds;
import io.gregor.internal.resident.node.NodeState;
import io.gregor.node.internal.config.ConfigParser;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.config.Settings;
import io.gregor.node.internal.directory.LogDirectories;
import io.gregor.node.internal.directory.WaitingNodes;
import io.gregor.shared.security.EnforcingMark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.server.log.remote.storage.RemoteLogManagerConfig;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.service.cm.ConfigurationAdmin;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the start-up steps of the node, and undoes them in reverse order when it stops. The start thread calls
 * {@link #run}; {@link #close} is called after that thread has ended.
 */
public final class NodeStart implements Runnable, AutoCloseable {
    /** Service property of {@link NodeConfig}: {@code System.nanoTime} when the node began to start. */
    public static final String STARTED_NS = "started.ns";

    private static final Logger LOGGER = LoggerFactory.getLogger(NodeStart.class);

    private final BundleContext context;
    private final Bundle framework;
    private final ConfigurationAdmin admin;
    private final PluginClasses classes;
    private final NodeShutdown shutdown;
    private final long startedNs = System.nanoTime();
    private final Deque<AutoCloseable> undo = new ArrayDeque<>();
    private final Slot<NodeState> slot;
    private final LastingServices lasting;
    private @Nullable NodeState state;

    /** Starts nothing until {@link #run} is called. */
    public NodeStart(
            BundleContext context,
            Handover handover,
            ConfigurationAdmin admin,
            PluginClasses classes,
            ObjIntConsumer<String> exit) {
        this.context = context;
        this.framework = context.getBundle(Constants.SYSTEM_BUNDLE_ID);
        this.classes = classes;
        this.admin = admin;
        this.slot = handover.slot(NodeState.class);
        this.lasting = handover.services("node");
        this.shutdown = new NodeShutdown(
                exit, slot.left().map(NodeState::faults).orElseGet(NodeState.Faults::none), handover::refuses);
    }

    @Override
    public void run() {
        try {
            NodeState left = slot.left().orElse(null);
            state = left == null ? start() : resume(left);
            slot.taken();
        } catch (InvalidSettingsException refused) {
            if (refused.mayPass()) {
                shutdown.giveUpStart(String.valueOf(refused.getMessage()));
            } else {
                shutdown.refuseStart(String.valueOf(refused.getMessage()));
            }
        } catch (Throwable fault) {
            if (!shutdown.refusesUpdate(
                    "the node bundle cannot start: " + fault.getClass().getName())) {
                shutdown.fail("the node cannot start", fault);
            }
        }
    }

    private NodeState start() throws IOException {
        Queue<Runnable> hooks = new ConcurrentLinkedQueue<>();
        NodeState.Faults faults = handleFaults(hooks);
        undo.push(lasting); // for a start that fails
        lasting.register(NodeFaults.class, faults, Map.of());

        Settings typed = settings();
        shutdown.hide(typed.secrets());
        Settings settings = EngineThread.call(classes.loader(), typed::provided);
        shutdown.hide(settings.secrets());
        NodeConfig config = EngineThread.call(
                classes.loader(), () -> ConfigParser.read(settings, home(), LogDirectories::hasRunBefore));
        LOGGER.info(
                "configuration read: file={} overrides={} home={}",
                settings.file(),
                settings.overrides(),
                config.home());
        EnforcingMark.obstacle(config).ifPresent(obstacle -> {
            throw new InvalidSettingsException(obstacle.fact() + "; " + obstacle.wayOut());
        });
        explainWith(settings, config);
        context.registerService(Settings.class, settings, null);
        LiveValues now = new LiveValues(config.values());
        lasting.offer(NodeConfig.class, ConfigParser.following(config, now), Map.of(STARTED_NS, startedNs));

        NodeIdentity identity = LogDirectories.open(config, settings, WaitingNodes::find);
        lasting.register(NodeIdentity.class, identity, Map.of());

        HeapBounds bounds = new HeapBounds(config.values());
        lasting.register(HeapBounds.class, bounds, Map.of());
        lasting.register(HeapBudget.class, bounds, Map.of());
        lasting.register(HeapShares.class, bounds, Map.of());

        NodeMetrics metrics = NodeMetrics.open(config, identity.clusterId(), shutdown);
        undo.push(metrics);
        lasting.register(Metrics.class, metrics.registry(), Map.of());
        undo.push(lasting); // their users stop before the metrics close
        ServerGauges.register(config.roles(), identity.clusterId());

        boolean isRemoteStorageOn = new RemoteLogManagerConfig(config.values()).isRemoteStorageSystemEnabled();
        undo.push(RoleConfigurations.create(admin, config.roles(), isRemoteStorageOn));
        LOGGER.info(
                "node is configured: node={} roles={} cluster={}",
                config.nodeId(),
                config.roles(),
                identity.clusterId());
        return new NodeState(settings.state(), faults, identity, metrics.registry(), hooks, now);
    }

    /** Parses the settings of the start again, and takes over the steps that a predecessor has done. */
    private NodeState resume(NodeState left) {
        Settings settings = Settings.of(left.settings());
        shutdown.hide(settings.secrets());
        NodeConfig config = EngineThread.call(classes.loader(), () -> ConfigParser.readAgain(settings, home()));
        EngineThread.run(classes.loader(), config::assignors);
        explainWith(settings, config);
        lasting.renew(NodeConfig.class, ConfigParser.following(config, left.now()));
        handleFaults(left.exitHooks());
        undo.push(new NodeMetrics(left.metrics(), Integer.toString(config.nodeId())));
        undo.push(lasting);
        undo.push(new RoleConfigurations(admin));
        context.registerService(Settings.class, settings, null);
        return left;
    }

    private NodeState.Faults handleFaults(Queue<Runnable> hooks) {
        EngineStatics statics = EngineStatics.take(shutdown, hooks);
        undo.push(() -> release(statics));
        BiConsumer<String, @Nullable Throwable> forLauncher = shutdown::fail;
        context.registerService(
                BiConsumer.class, forLauncher, FrameworkUtil.asDictionary(Map.of("gregor.failure", true)));
        return shutdown.serve();
    }

    private void explainWith(Settings settings, NodeConfig config) {
        shutdown.explainWith(new FaultLine(
                config.values().originals(), key -> settings.assignment(key, "") + " (" + settings.place(key) + ")"));
    }

    private void release(EngineStatics statics) {
        statics.release();
        if (framework.getState() == Bundle.STOPPING) {
            statics.releaseForGood();
        }
    }

    private Settings settings() {
        String file = context.getProperty("gregor.config.file");
        Path path = file == null ? defaultFile() : Path.of(file);
        List<String> overrides = new ArrayList<>();
        String override = context.getProperty("gregor.override.0");
        while (override != null) {
            overrides.add(override);
            override = context.getProperty("gregor.override." + overrides.size());
        }
        return Settings.read(path, overrides);
    }

    private Path defaultFile() {
        String distribution = context.getProperty("gregor.dist");
        if (distribution == null) {
            throw new InvalidSettingsException("no config file: name one on the command line");
        }
        return Path.of(distribution, "config", "server.properties");
    }

    private Path home() {
        String home = context.getProperty("gregor.home");
        return Path.of(home == null ? "" : home).toAbsolutePath().normalize();
    }

    /** Leaves the steps to a successor, or undoes them in reverse order. */
    @Override
    public void close() {
        if (state != null) {
            slot.leave(state, this::undoAll);
        } else if (slot.left().isEmpty()) {
            undoAll();
        }
    }

    private void undoAll() {
        while (!undo.isEmpty()) {
            try {
                undo.pop().close();
            } catch (Exception fault) {
                LOGGER.warn("cannot undo a start-up step while the node stops", fault);
            }
        }
    }
}
