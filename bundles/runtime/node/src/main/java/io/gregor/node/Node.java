package io.gregor.node;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.node.EngineThread;
import io.gregor.internal.plugin.PluginClasses;
import io.gregor.node.internal.start.AwaitedPluginClasses;
import io.gregor.node.internal.start.NodeStart;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import org.osgi.framework.BundleContext;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs {@link NodeStart} on its own thread. That thread publishes the configuration, the identity, the metrics registry
 * and the role configurations, each as soon as it is ready. Owned by the thread of the service component runtime.
 */
@Component(
        immediate = true,
        service = {})
public final class Node {
    private static final Logger LOGGER = LoggerFactory.getLogger(Node.class);
    private static final long START_LIMIT_SECONDS = 30;

    private final AwaitedPluginClasses classes = new AwaitedPluginClasses();
    private final NodeStart start;
    private final Thread thread;

    /** Starts the thread. {@code exit} is the launcher's service that ends the process. */
    @Activate
    public Node(
            BundleContext context,
            @Reference Handover handover,
            @Reference ConfigurationAdmin configurations,
            @Reference(target = "(gregor.exit=true)") ObjIntConsumer<String> exit) {
        start = new NodeStart(context, handover, configurations, classes, exit);
        thread = EngineThread.daemon("node-start", start);
        thread.start();
    }

    /** The start thread waits for this service. Its classes stay in use after it is unregistered. */
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    void bindClasses(PluginClasses service) {
        classes.bind(service);
    }

    void unbindClasses(PluginClasses gone) {}

    @Deactivate
    void stop() throws InterruptedException {
        classes.giveUp();
        thread.join(TimeUnit.SECONDS.toMillis(START_LIMIT_SECONDS));
        if (thread.isAlive()) {
            LOGGER.error("the start thread has not ended: thread={} waitedSeconds={}", thread, START_LIMIT_SECONDS);
        }
        EngineThread.run(start::close);
    }
}
