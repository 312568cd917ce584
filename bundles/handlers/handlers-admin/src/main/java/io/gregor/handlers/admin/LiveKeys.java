package io.gregor.handlers.admin;

import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.shared.secrets.PluginKeys;
import java.util.List;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** The keys that can change while the node runs: those that a {@link NodeReconfigurable} owns. Shared: any thread. */
@Component(service = LiveKeys.class)
public final class LiveKeys {

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<NodeReconfigurable> parts = List.of();

    /** Whether a change of a key takes effect on this node now. */
    boolean contain(String key) {
        return parts.stream().anyMatch(part -> part.owns(key));
    }

    /** The keys of this node that plugins define. */
    PluginKeys ofPlugins() {
        return PluginKeys.of(parts);
    }
}
