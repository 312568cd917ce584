package io.gregor.node.internal.start;

import io.gregor.internal.node.EngineThread;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.NodeFaults;
import io.gregor.internal.node.NodeIdentity;
import io.gregor.internal.plugin.PluginClasses;
import io.gregor.node.internal.config.ConfigParser;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.config.Settings;
import io.gregor.node.internal.directory.LogDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ObjIntConsumer;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.server.log.remote.storage.RemoteLogManagerConfig;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceRegistration;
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

    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.node.internal.NodeStart");

    private final BundleContext context;
    private final ConfigurationAdmin admin;
    private final PluginClasses classes;
    private final NodeShutdown shutdown;
    private final long startedNs = System.nanoTime();
    private final Deque<AutoCloseable> undo = new ArrayDeque<>();

    /** Starts nothing until {@link #run} is called. */
    public NodeStart(
            BundleContext context, ConfigurationAdmin admin, PluginClasses classes, ObjIntConsumer<String> exit) {
        this.context = context;
        this.classes = classes;
        this.admin = admin;
        this.shutdown = new NodeShutdown(exit);
    }

    @Override
    public void run() {
        try {
            start();
        } catch (InvalidSettingsException refused) {
            shutdown.refuseStart(String.valueOf(refused.getMessage()));
        } catch (Throwable fault) {
            shutdown.fail("the node cannot start", fault);
        }
    }

    private void start() throws IOException {
        EngineStatics statics = EngineStatics.take(shutdown);
        undo.push(() -> release(statics));
        BiConsumer<String, @Nullable Throwable> forLauncher = shutdown::fail;
        register(BiConsumer.class, forLauncher, Map.of("gregor.failure", true));
        register(NodeFaults.class, shutdown, Map.of());

        Settings typed = settings();
        shutdown.hide(typed.secrets());
        Settings settings = EngineThread.call(classes.loader(), typed::provided);
        shutdown.hide(settings.secrets());
        NodeConfig config = EngineThread.call(classes.loader(), () -> ConfigParser.read(settings, home()));
        LOGGER.info(
                "configuration read: file={} overrides={} home={}",
                settings.file(),
                settings.overrides(),
                config.home());
        shutdown.explainWith(new FaultLine(
                config.values().originals(), key -> settings.assignment(key, "") + " (" + settings.place(key) + ")"));
        register(Settings.class, settings, Map.of());
        register(NodeConfig.class, config, Map.of(STARTED_NS, startedNs));

        NodeIdentity identity = LogDirectories.open(config, settings);
        register(NodeIdentity.class, identity, Map.of());

        NodeMetrics metrics = NodeMetrics.open(config, identity.clusterId(), shutdown);
        undo.push(metrics);
        register(Metrics.class, metrics.registry(), Map.of());
        ServerGauges.register(config.roles(), identity.clusterId());

        boolean isRemoteStorageOn = new RemoteLogManagerConfig(config.values()).isRemoteStorageSystemEnabled();
        undo.push(RoleConfigurations.create(admin, config.roles(), isRemoteStorageOn));
        LOGGER.info(
                "node is configured: node={} roles={} cluster={}",
                config.nodeId(),
                config.roles(),
                identity.clusterId());
    }

    private void release(EngineStatics statics) {
        statics.release();
        if (context.getBundle(Constants.SYSTEM_BUNDLE_ID).getState() == Bundle.STOPPING) {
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

    private <T> void register(Class<T> type, T service, Map<String, Object> properties) {
        ServiceRegistration<T> registration =
                context.registerService(type, service, FrameworkUtil.asDictionary(properties));
        undo.push(registration::unregister);
    }

    /** Undoes the steps in reverse order. */
    @Override
    public void close() {
        while (!undo.isEmpty()) {
            try {
                undo.pop().close();
            } catch (Exception fault) {
                LOGGER.warn("cannot undo a start-up step while the node stops", fault);
            }
        }
    }
}
