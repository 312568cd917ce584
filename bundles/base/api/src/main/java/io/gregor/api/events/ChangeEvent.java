package io.gregor.api.events;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * An entry of the node's journal, as {@code change:show} prints it. An entry whose outcome was unknown comes again, with the
 * same number, when the node learns the outcome. Immutable.
 *
 * @param nodeId the node's id
 * @param time when the change was made
 * @param number counts up from 1 on each node
 * @param user the principal, the user of the shell or of the console, or empty for the node itself
 * @param source how the change reached the node, such as {@code admin}, {@code shell}, {@code console} or {@code deploy}
 * @param scope {@code NODE} or {@code CLUSTER}
 * @param before the previous values by key, or by a subject such as {@code plugin io.example.masking}; secrets are
 *     {@code [hidden]}
 * @param after the new values; what was deleted is absent
 * @param state {@code APPLIED}, {@code ON_TRIAL}, {@code IN_PROGRESS}, {@code REFUSED} or {@code OTHER}
 * @param result the outcome in words, which may change between releases
 */
public record ChangeEvent(
        int nodeId,
        Instant time,
        long number,
        String user,
        String source,
        String scope,
        Map<String, String> before,
        Map<String, String> after,
        String state,
        String result)
        implements NodeEvent {

    /** Copies the maps, sorted by key. */
    public ChangeEvent {
        before = Collections.unmodifiableMap(new TreeMap<>(before));
        after = Collections.unmodifiableMap(new TreeMap<>(after));
    }

    @Override
    public String json() {
        return EventJson.of("change", this)
                .with("number", number)
                .with("user", user)
                .with("source", source)
                .with("scope", scope)
                .with("before", before)
                .with("after", after)
                .with("state", state)
                .with("result", result)
                .line();
    }
}
