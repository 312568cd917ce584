package io.gregor.controller.internal;

import io.gregor.shared.security.AclHosts;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.authorizer.StandardAcl;

/**
 * Conditions that tell whether an image reflects an ACL change. The response waits for them, so that the change is in
 * effect for the client's next request. A concurrent change of the same ACLs can keep a condition false, so callers
 * wait at most {@link #LIMIT_MS}. Immutable. Any thread may call it.
 */
public final class AclConditions {
    /** The longest time that a response is delayed, in milliseconds. */
    public static final long LIMIT_MS = 5_000;

    private AclConditions() {}

    /** Matches an image that contains all of these ACLs, however the controller has spelled their hosts. */
    public static Predicate<MetadataImage> present(Collection<AclBinding> bindings) {
        Set<StandardAcl> wanted =
                acls(bindings.stream().map(AclHosts::canonical).toList());
        return image -> {
            Set<StandardAcl> missing = new HashSet<>(wanted);
            for (StandardAcl acl : image.acls().acls().values()) {
                if (missing.remove(canonical(acl)) && missing.isEmpty()) {
                    return true;
                }
            }
            return missing.isEmpty();
        };
    }

    /** Matches an image that contains none of these ACLs. */
    public static Predicate<MetadataImage> absent(Collection<AclBinding> bindings) {
        Set<StandardAcl> unwanted = acls(bindings);
        return image ->
                unwanted.isEmpty() || image.acls().acls().values().stream().noneMatch(unwanted::contains);
    }

    private static Set<StandardAcl> acls(Collection<AclBinding> bindings) {
        Set<StandardAcl> acls = new HashSet<>();
        bindings.forEach(binding -> acls.add(StandardAcl.fromAclBinding(binding)));
        return Set.copyOf(acls);
    }

    private static StandardAcl canonical(StandardAcl acl) {
        return acl.host().contains(":") ? StandardAcl.fromAclBinding(AclHosts.canonical(acl.toBinding())) : acl;
    }
}
