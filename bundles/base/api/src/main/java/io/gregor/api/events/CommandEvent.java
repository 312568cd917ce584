package io.gregor.api.events;

import java.net.InetAddress;
import java.time.Instant;
import java.util.List;

/**
 * A command with which a user of the console has changed something, or has tried to. A change that the journal records is
 * also a {@link ChangeEvent}. Immutable.
 *
 * @param nodeId the node's id
 * @param time when the command ended
 * @param user the principal, or the name of the node's own user
 * @param address the browser's address
 * @param command its name, such as {@code connection:kill}
 * @param arguments its first 16 words; each that is not known to be public is {@code [hidden]}
 * @param error {@code NONE}, {@code CLUSTER_AUTHORIZATION_FAILED} if the user lacks a right, or else {@code INVALID_REQUEST}
 */
public record CommandEvent(
        int nodeId,
        Instant time,
        String user,
        InetAddress address,
        String command,
        List<String> arguments,
        String error)
        implements NodeEvent {

    /** Copies the arguments. */
    public CommandEvent {
        arguments = List.copyOf(arguments);
    }

    @Override
    public String json() {
        return EventJson.of("command", this)
                .with("user", user)
                .with("address", address.getHostAddress())
                .with("command", command)
                .with("arguments", arguments)
                .with("error", error)
                .line();
    }
}
