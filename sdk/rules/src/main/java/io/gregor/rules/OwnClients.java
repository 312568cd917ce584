package io.gregor.rules;

import io.gregor.api.cluster.Clients;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/** Tells the cluster's own clients, which rules leave alone, from applications. Immutable. */
public final class OwnClients {
    private static final Pattern IDS =
            Pattern.compile("\\d++|(broker-\\d|gregor-(plugins|junit|update)|__remote_log_metadata_client).*");

    private OwnClients() {}

    /**
     * Whether a broker, a plugin's admin client or the test kit has sent the request. Without an authorizer, every client
     * has CLUSTER_ACTION, so the listener and the client id must fit too.
     */
    public static boolean include(RequestContext sender, Clients clients) {
        return sender.fromPrivilegedListener
                && IDS.matcher(sender.clientId()).matches()
                && clients.isAllowed(sender, AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME);
    }
}
