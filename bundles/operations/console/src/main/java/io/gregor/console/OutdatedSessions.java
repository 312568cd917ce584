package io.gregor.console;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Ends the sessions whose password is out of force before a change of settings can bring that password back. A session
 * that was not used in between would otherwise live on. Immutable; called on the reconfiguration thread.
 */
@Component(service = NodeReconfigurable.class)
public final class OutdatedSessions implements NodeReconfigurable {
    private final ConsoleUsers users;

    /** Called by Declarative Services. */
    @Activate
    public OutdatedSessions(@Reference ConsoleUsers users) {
        this.users = users;
    }

    @Override
    public void beforeAnyChange() {
        users.sessions().endOutdated();
    }

    @Override
    public boolean owns(String key) {
        return false;
    }

    @Override
    public PreparedChange prepare(ConfigChange change) {
        return PreparedChange.of(() -> {});
    }
}
