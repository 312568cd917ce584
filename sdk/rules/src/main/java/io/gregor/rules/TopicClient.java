package io.gregor.rules;

import java.util.Collection;
import java.util.Comparator;
import org.apache.kafka.common.requests.RequestContext;

/**
 * A client of a topic, as a subject of {@link Outcomes}. Immutable.
 *
 * @param topic empty for requests without one
 * @param principal as {@link Names#principal} gives it, cut to 200 characters
 * @param clientId cut likewise
 */
public record TopicClient(String topic, String principal, String clientId) {
    private static final int MAX_CHARS = 200;

    /** Cuts the names, which the client chooses. */
    public TopicClient {
        principal = principal.substring(0, Math.min(MAX_CHARS, principal.length()));
        clientId = clientId.substring(0, Math.min(MAX_CHARS, clientId.length()));
    }

    /** The sender of a request. */
    public static TopicClient of(String topic, RequestContext sender) {
        return new TopicClient(topic, Names.principal(sender), sender.clientId());
    }

    /** Names the first of some clients, and counts the others. It names no topic. */
    public static String describe(Collection<TopicClient> clients) {
        String first = clients.stream()
                .map(one -> one.principal + " client=" + one.clientId)
                .min(Comparator.naturalOrder())
                .orElse("");
        return clients.size() > 1 ? first + " and " + (clients.size() - 1) + " more" : first;
    }
}
