package io.gregor.internal.resident.authorization;

import io.gregor.internal.dispatch.Authorization;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.Authorizer;

/** A {@code Forwarder} for {@link Authorization} without reflection, because nearly every request calls it. Shared: any thread. */
public final class AuthorizationForwarder implements Authorization {
    private volatile Authorization target;

    /** A forwarder to its first target. */
    public AuthorizationForwarder(Authorization first) {
        target = first;
    }

    /** Passes later calls to this object. */
    public void to(Authorization next) {
        target = next;
    }

    @Override
    public boolean isOpen() {
        return target.isOpen();
    }

    @Override
    public boolean isEnforcing() {
        return target.isEnforcing();
    }

    @Override
    public boolean decidesInMemory() {
        return target.decidesInMemory();
    }

    @Override
    public Optional<Authorizer> authorizer() {
        return target.authorizer();
    }

    @Override
    public boolean isAllowed(RequestContext who, AclOperation operation, ResourceType type, String name) {
        return target.isAllowed(who, operation, type, name);
    }

    @Override
    public boolean isAllowed(
            RequestContext who,
            AclOperation operation,
            ResourceType type,
            String name,
            boolean logAllowed,
            boolean logDenied) {
        return target.isAllowed(who, operation, type, name, logAllowed, logDenied);
    }

    @Override
    public void noteListing(RequestContext who, ResourceType type) {
        target.noteListing(who, type);
    }

    @Override
    public boolean isAllowedSomewhere(RequestContext who, AclOperation operation, ResourceType type) {
        return target.isAllowedSomewhere(who, operation, type);
    }

    @Override
    public <T> Set<String> allowed(
            RequestContext who,
            AclOperation operation,
            ResourceType type,
            Collection<T> items,
            Function<T, String> name) {
        return target.allowed(who, operation, type, items, name);
    }

    @Override
    public void requireCluster(RequestContext who, AclOperation operation) {
        target.requireCluster(who, operation);
    }

    @Override
    public int allowedOperations(RequestContext who, ResourceType type, String name) {
        return target.allowedOperations(who, type, name);
    }
}
