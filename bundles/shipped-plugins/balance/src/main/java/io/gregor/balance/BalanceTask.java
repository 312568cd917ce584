package io.gregor.balance;

import io.gregor.api.cluster.ClusterTask;
import java.util.Collections;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one broker that carries out orders. Owned by the task's thread. */
@Component
public final class BalanceTask implements ClusterTask {
    /** The key of the state that names the broker. */
    static final String HOLDER = "node";

    private static final Logger LOGGER = LoggerFactory.getLogger(BalanceTask.class);
    private static final long IDLE_MS = 1_000;

    private final Cluster cluster;

    @Activate
    public BalanceTask(@Reference Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public String name() {
        return Cluster.NAME;
    }

    @Override
    public void run(Lease lease) {
        Cluster.store(lease, HOLDER, Integer.toString(cluster.metadata.nodeId()));
        MarkedBrokers marked = new MarkedBrokers(cluster, lease);
        while (lease.isHeld()) {
            try {
                step(lease, marked);
            } catch (ApiException failed) {
                LOGGER.warn("a step of balancing has failed, and is tried again: {}", failed.toString());
                report(lease, failed);
            }
            cluster.pause(IDLE_MS);
        }
    }

    /** An order that was cancelled is cleaned up before the next begins. */
    private void step(Lease lease, MarkedBrokers marked) {
        String order = cluster.settings().order();
        Progress stored = Progress.read(cluster);
        if (!stored.hasEnded()) {
            new OrderRun(cluster, lease, stored).run();
        } else if (!order.isEmpty() && !order.equals(stored.order())) {
            marked.cordon();
            new OrderRun(cluster, lease, Progress.of(order)).run();
        }
        if (!order.isEmpty()
                && cluster.settings().order().equals(Progress.read(cluster).order())) {
            cluster.set(Cluster.DEFAULTS, Collections.singletonMap(BalanceSettings.ORDER, null));
            cluster.catchUp(() -> !cluster.settings().order().equals(order));
        }
        marked.cordon();
        marked.unregisterStopped();
        marked.keepDemoted();
    }

    private void report(Lease lease, ApiException failed) {
        Progress stored = Progress.read(cluster);
        if (!stored.hasEnded()) {
            String why = "trying again after error=" + Errors.forException(failed) + "; see the log of node="
                    + cluster.metadata.nodeId();
            Cluster.store(
                    lease, Progress.KEY, stored.in(Progress.State.WAITING, why).json());
        }
    }
}
