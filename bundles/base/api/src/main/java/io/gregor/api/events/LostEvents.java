package io.gregor.api.events;

import java.time.Instant;

/**
 * Counts the events that a listener will never get, because it was too far behind. Each count is 0 or more, and begins
 * anew after this event. Immutable.
 *
 * @param nodeId the node's id
 * @param time when the node reported the loss
 * @param changes entries that the journal no longer has
 * @param logins successful logins
 * @param failedLogins failed logins
 * @param commands commands of the console
 */
public record LostEvents(int nodeId, Instant time, long changes, long logins, long failedLogins, long commands)
        implements NodeEvent {

    @Override
    public String json() {
        return EventJson.of("lost", this)
                .with("changes", changes)
                .with("logins", logins)
                .with("failedLogins", failedLogins)
                .with("commands", commands)
                .line();
    }
}
