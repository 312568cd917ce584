package io.gregor.groups.internal;

import io.gregor.internal.dispatch.Authorization;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Endpoint;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.server.authorizer.AclCreateResult;
import org.apache.kafka.server.authorizer.AclDeleteResult;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.authorizer.AuthorizerServerInfo;

/**
 * Delegates to the currently active authorizer, and allows everything if there is none. The group coordinator uses it
 * to filter the topics of a regular expression subscription. Immutable.
 */
public record LiveAuthorizer(Authorization authorization) implements Authorizer {
    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
        return authorization
                .authorizer()
                .map(authorizer -> authorizer.authorize(context, actions))
                .orElseGet(() -> Collections.nCopies(actions.size(), AuthorizationResult.ALLOWED));
    }

    @Override
    public Map<Endpoint, ? extends CompletionStage<Void>> start(AuthorizerServerInfo serverInfo) {
        return Map.of();
    }

    @Override
    public List<? extends CompletionStage<AclCreateResult>> createAcls(
            AuthorizableRequestContext context, List<AclBinding> bindings) {
        throw new UnsupportedOperationException("the group coordinator creates no ACLs");
    }

    @Override
    public List<? extends CompletionStage<AclDeleteResult>> deleteAcls(
            AuthorizableRequestContext context, List<AclBindingFilter> filters) {
        throw new UnsupportedOperationException("the group coordinator deletes no ACLs");
    }

    @Override
    public Iterable<AclBinding> acls(AclBindingFilter filter) {
        throw new UnsupportedOperationException("the group coordinator lists no ACLs");
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    /** Does nothing: the dispatch bundle owns the active authorizer. */
    @Override
    public void close() {}
}
