package io.gregor.api.events;

import java.time.Instant;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Something that has happened on a node: a {@link ChangeEvent}, {@link LoginEvent}, {@link CommandEvent} or
 * {@link LostEvents}. It has no secret, but its texts may come from clients. Immutable.
 */
@ProviderType
public interface NodeEvent {

    /**
     * The node.
     *
     * @return its {@code node.id}
     */
    int nodeId();

    /**
     * When it happened.
     *
     * @return the time on the node's clock
     */
    Instant time();

    /**
     * Formats the event.
     *
     * @return one line of ASCII: a JSON object with the event's fields, and with {@code type}, which is {@code change},
     *     {@code login}, {@code command} or {@code lost}
     */
    String json();
}
