package io.gregor.plugins.internal.update;

import io.gregor.plugins.internal.jar.RefusedChangeException;
import java.util.List;
import org.osgi.framework.Version;

/**
 * Refuses to go back to a release that cannot take over a waiting listener. Such a release would advertise it, report it
 * as open and never open it. After a restart, it would also bring back the listeners that were removed. Immutable.
 */
final class RollbackRule {
    private static final Version FIRST_WITH_WAITING_LISTENERS = new Version(0, 3, 1);

    private RollbackRule() {}

    /** Takes the names of the broker's listeners that wait. */
    static void check(Version target, List<String> waiting) throws RefusedChangeException {
        if (!waiting.isEmpty() && target.compareTo(FIRST_WITH_WAITING_LISTENERS) < 0) {
            throw new RefusedChangeException(
                    "listener=" + String.join(",", waiting) + " is waiting, and " + target
                            + " would advertise it without ever opening it",
                    "first correct the cause that gregor status names, or remove the listener");
        }
    }
}
