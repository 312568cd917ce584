package io.gregor.node;

import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.HeapBudget;
import io.gregor.internal.node.HeapShare;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.Metrics;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Shows as metrics how full the {@link HeapBudget} is, and counts the shares that belong to the node as a whole.
 * Shared: any thread.
 */
@Component(service = {})
public final class HeapAlert {
    /** A token with its credentials and three principals. */
    private static final long TOKEN_BYTES = 2400;

    private final List<Runnable> removals = new ArrayList<>();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, target = "(role=broker)")
    private volatile @Nullable ServedMetadata metadata;

    /** Called by Declarative Services. */
    @Activate
    public HeapAlert(@Reference HeapBudget budget, @Reference Metrics metrics) {
        Map<?, ?> registered = metrics.metrics();
        removals.add(budget.draw(HeapShare.QUOTA_METRICS, () -> registered.size() * HeapShare.METRIC_BYTES));
        removals.add(budget.draw(HeapShare.DELEGATION_TOKENS, this::tokenBytes));
        for (HeapShare share : HeapBudget.REFUSING) {
            MetricName name = metrics.metricName(
                    "client-state-fill-ratio",
                    "gregor-node",
                    "How full the room for this state is. From 1 on, new state can be refused.",
                    Map.of("state", share.what().replace(' ', '-')));
            metrics.addMetric(name, (Gauge<Double>) (config, nowMs) -> budget.fill(share));
            removals.add(() -> metrics.removeMetric(name));
        }
    }

    private long tokenBytes() {
        ServedMetadata served = metadata;
        return served == null ? 0 : served.image().delegationTokens().tokens().size() * TOKEN_BYTES;
    }

    @Deactivate
    void stop() {
        removals.forEach(Runnable::run);
    }
}
