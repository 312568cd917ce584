package io.gregor.rules;

import java.util.List;
import org.apache.kafka.common.requests.RequestContext;

/**
 * The clients that a rule applies to. A client must fit all three parts. The cluster's own clients get no special
 * treatment here; see {@link OwnClients}. Immutable.
 *
 * @param principals only these, or all if it is empty
 * @param except never these principals, even if {@code principals} has them
 * @param clientIds only these, or all if it is empty; a client chooses its id, so grant nothing by it
 */
public record ClientSelector(Names principals, Names except, Names clientIds) {
    /** The fields that {@link #of} reads, for {@link RuleJson#only} and {@link RuleJson#withOptions}. */
    public static final List<String> FIELDS = List.of("principal", "except", "client");

    static final List<String> OF_PRINCIPALS = List.of("principal", "except");

    /**
     * Reads the {@link #FIELDS} of a rule. A rule without them selects all clients.
     *
     * @throws IllegalArgumentException if a name is malformed
     */
    public static ClientSelector of(RuleJson rule) {
        return new ClientSelector(
                Names.ofPrincipals(rule.texts("principal")),
                Names.ofPrincipals(rule.texts("except")),
                new Names(rule.texts("client")));
    }

    /**
     * A line for each principal of a rule that looks like a list, and so probably fits no client. Such a name is not split,
     * because a split exception would exempt clients to which the rule has applied so far.
     */
    public static List<String> warnings(RuleJson rule) {
        return OF_PRINCIPALS.stream()
                .flatMap(field -> rule.texts(field).stream()
                        .filter(Names::looksLikeList)
                        .map(name -> field + "=\"" + name.replaceAll("\\p{Cntrl}", "?")
                                + "\" is read as one name; for several, set the rule again with --" + field
                                + " User:a,User:b"))
                .toList();
    }

    /** Whether the rule applies to the sender of a request. */
    public boolean selects(RequestContext sender) {
        return selects(Names.principal(sender), sender.clientId());
    }

    /** Whether the rule applies to this client, whose principal has its type, as in {@code User:alice}. */
    public boolean selects(String principal, String clientId) {
        return principals.admit(principal) && !except.has(principal) && clientIds.admit(clientId);
    }
}
