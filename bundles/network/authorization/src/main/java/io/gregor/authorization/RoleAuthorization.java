package io.gregor.authorization;

import io.gregor.authorization.internal.choice.ActiveAuthorizer;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.dispatch.Enforcement;
import io.gregor.internal.dispatch.NodeAuthorizers.Denials;
import io.gregor.internal.outcome.UsedRights;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.security.authorizer.AclEntry;
import org.apache.kafka.server.AuthHelper;
import org.apache.kafka.server.authorizer.Authorizer;
import org.jspecify.annotations.Nullable;

/**
 * The authorization of one role. Calls the active authorizer, if there is one, through Kafka's {@link AuthHelper}. Shared: any
 * thread.
 */
final class RoleAuthorization implements Authorization {
    private final Supplier<ActiveAuthorizer> authorizers;
    private final Supplier<@Nullable Denials> denials;
    private final RoleRights rights;

    RoleAuthorization(Supplier<ActiveAuthorizer> authorizers, Supplier<@Nullable Denials> denials, RoleRights rights) {
        this.rights = rights;
        this.authorizers = authorizers;
        this.denials = denials;
    }

    private AuthHelper helper() {
        return authorizers.get().helper();
    }

    @Override
    public boolean isOpen() {
        return authorizers.get().isOpen();
    }

    @Override
    public boolean isEnforcing() {
        return authorizers.get().mode() == Enforcement.Mode.ENFORCING;
    }

    @Override
    public boolean decidesInMemory() {
        return authorizers.get().decidesInMemory();
    }

    @Override
    public Optional<Authorizer> authorizer() {
        return Optional.ofNullable(authorizers.get().authorizer());
    }

    @Override
    public boolean isAllowed(RequestContext context, AclOperation operation, ResourceType type, String name) {
        return isAllowed(context, operation, type, name, true, true);
    }

    @Override
    public boolean isAllowed(
            RequestContext context,
            AclOperation operation,
            ResourceType type,
            String name,
            boolean logAllowed,
            boolean logDenied) {
        boolean isAllowed = helper().authorize(context, operation, type, name, logAllowed, logDenied, 1);
        // A check that logs no denial is a shortcut, a listing or a probe. Only a shortcut that succeeds tells of work.
        boolean isShortcut =
                logAllowed && operation != AclOperation.DESCRIBE && operation != AclOperation.DESCRIBE_CONFIGS;
        if ((logDenied || (isAllowed && isShortcut)) && !isOpen()) {
            (isAllowed ? rights.allowed() : rights.denied()).note(context, operation, type, name);
        }
        Denials current = !isAllowed && logDenied ? denials.get() : null;
        if (current != null) {
            current.denied(context, operation, type, name);
        }
        return isAllowed;
    }

    @Override
    public void noteListing(RequestContext context, ResourceType type) {
        if (!isOpen()) {
            rights.allowed().note(context, AclOperation.DESCRIBE, type, UsedRights.Use.MORE);
        }
    }

    @Override
    public boolean isAllowedSomewhere(RequestContext context, AclOperation operation, ResourceType type) {
        return helper().authorizeByResourceType(context, operation, type);
    }

    @Override
    public <T> Set<String> allowed(
            RequestContext context,
            AclOperation operation,
            ResourceType type,
            Collection<T> items,
            Function<T, String> name) {
        Set<String> allowed = helper().filterByAuthorized(context, operation, type, items, name);
        if (!isOpen()) {
            allowed.forEach(one -> rights.allowed().note(context, operation, type, one));
        }
        if (allowed.size() < items.size()) {
            List<String> denied = items.stream()
                    .map(name)
                    .filter(one -> !allowed.contains(one))
                    .toList();
            denied.forEach(one -> rights.denied().note(context, operation, type, one));
            Denials current = denials.get();
            if (current != null && !denied.isEmpty()) {
                current.denied(context, operation, type, denied.getFirst());
            }
        }
        return allowed;
    }

    @Override
    public void requireCluster(RequestContext context, AclOperation operation) {
        if (!isAllowed(context, operation, ResourceType.CLUSTER, Resource.CLUSTER_NAME)) {
            throw new ClusterAuthorizationException("operation=" + operation
                    + " on the cluster is not allowed to principal=" + context.principal + "; an ACL would allow it");
        }
    }

    @Override
    public int allowedOperations(RequestContext context, ResourceType type, String name) {
        int bits = 0;
        ActiveAuthorizer active = authorizers.get();
        for (AclOperation operation : AclEntry.supportedOperations(type)) {
            if (active.isOpen() || active.helper().authorize(context, operation, type, name, false, false, 1)) {
                bits |= 1 << operation.code();
            }
        }
        return bits;
    }
}
