package io.gregor.cluster;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.shared.keys.GregorConfigs;
import org.osgi.service.component.annotations.Component;

/** Makes the key dynamic on every node, so that a broker accepts it for the controllers. They read it at each check. Immutable. */
@Component
public final class EarlyFencingSwitch implements NodeReconfigurable {
    @Override
    public boolean owns(String key) {
        return key.equals(GregorConfigs.EARLY_FENCING_ENABLE_CONFIG);
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        return PreparedChange.of(() -> {});
    }
}
