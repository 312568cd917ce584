package io.gregor.shared.rules;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.requests.RequestContext;

/** Tells the cluster's own clients, which rules leave alone, from applications. Immutable. */
public final class OwnClients {
    private static final Pattern IDS =
            Pattern.compile("\\d++|(broker-\\d|gregor-(plugins|junit|update)|__remote_log_metadata_client).*");

    private OwnClients() {}

    /** Without an authorizer, every client has CLUSTER_ACTION, so the listener and the client id must fit too. */
    public static boolean include(RequestContext sender, Predicate<RequestContext> hasClusterAction) {
        return sender.fromPrivilegedListener
                && IDS.matcher(sender.clientId()).matches()
                && hasClusterAction.test(sender);
    }
}
