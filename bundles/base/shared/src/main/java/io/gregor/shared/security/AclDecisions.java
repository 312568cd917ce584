package io.gregor.shared.security;

import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.outcome.UsedRights.Use;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.internals.SecurityUtils;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.security.authorizer.AclEntry;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;

/** Tells what Kafka's authorizer would decide with some ACLs and keys. It asks an instance of that authorizer, so that the rules exist only once. Immutable. */
public final class AclDecisions {

    private final StandardAuthorizer authorizer = new StandardAuthorizer();

    /** Loads the ACLs. The keys' class name does not matter. */
    public AclDecisions(Collection<AclBinding> acls, AuthorizerKeys keys) {
        authorizer.configure(Map.of(
                StandardAuthorizer.SUPER_USERS_CONFIG,
                String.join(";", keys.superUsers()),
                StandardAuthorizer.ALLOW_EVERYONE_IF_NO_ACL_IS_FOUND_CONFIG,
                Boolean.toString(keys.isOpenWithoutAcls())));
        // The authorizer needs a registry. This registry has no reporter and no thread.
        authorizer.withPluginMetrics(new PluginMetricsImpl(new Metrics(), new LinkedHashMap<>()));
        Map<Uuid, StandardAcl> byId = new HashMap<>();
        acls.forEach(acl -> byId.put(new Uuid(0, byId.size()), StandardAcl.fromAclBinding(acl)));
        authorizer.loadSnapshot(byId);
        authorizer.completeInitialLoad();
    }

    /** Returns the instance that decides, for other questions than those about a use. */
    public Authorizer authorizer() {
        return authorizer;
    }

    /** Whether the request behind a use would be allowed. It logs nothing. */
    public boolean allow(Use use) {
        if (use.principal().equals(AclEntry.WILDCARD_PRINCIPAL_STRING)) {
            // Kafka's authorizer throws for a user with the name *.
            return false;
        }
        RequestContext who = new RequestContext(
                new RequestHeader(ApiKeys.METADATA, ApiKeys.METADATA.latestVersion(), "foresight", 0),
                "foresight",
                use.host(),
                SecurityUtils.parseKafkaPrincipal(use.principal()),
                new ListenerName("foresight"),
                SecurityProtocol.PLAINTEXT,
                ClientInformation.EMPTY,
                false);
        List<Action> actions = use.alternatives().stream()
                .map(right -> new Action(
                        right.operation(),
                        new ResourcePattern(right.type(), right.name(), PatternType.LITERAL),
                        1,
                        false,
                        false))
                .toList();
        return authorizer.authorize(who, actions).contains(AuthorizationResult.ALLOWED);
    }
}
