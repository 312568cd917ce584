package io.gregor.api.events;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Gets the journal's entries, the logins and the console's commands of the node on which it runs. Offer it as a service.
 * Owned by a thread of its own, for which no client waits.
 *
 * <p>The node keeps a position for each listener, by the names of its plugin and its component. A new version of the plugin
 * continues there. The position in the journal also survives a restart, and begins at the journal's oldest entry.
 */
@ConsumerType
@FunctionalInterface
public interface NodeEventListener {

    /**
     * Handles the next events. May block; return when they are stored. Meanwhile the node keeps up to 5,000 each of
     * successful logins, failed logins and commands, and counts any more in a {@link LostEvents}.
     *
     * @param events 1 to about 1,000, oldest first; immutable. Later releases may add other kinds
     * @throws Exception if they are not handled. The node logs that, and passes them again after a pause of up to 5
     *     seconds, perhaps together with newer ones
     */
    void onEvents(List<NodeEvent> events) throws Exception;
}
