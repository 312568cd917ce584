package io.gregor.node;

import io.gregor.internal.handover.Handover;
import io.gregor.internal.resident.node.PluginMetricsRegistry;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Offers plugins their metrics. The service outlives this bundle, so an update deactivates no plugin. Immutable. */
@Component(service = {})
public final class PluginMetricsService {
    /** Called by Declarative Services. */
    @Activate
    public PluginMetricsService(@Reference Handover handover) {
        PluginMetricsRegistry.registerOnce(handover.lasting());
    }
}
