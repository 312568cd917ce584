package io.gregor.shell.workbench.securing;

import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.outcome.UsedRights.Use;
import io.gregor.shared.security.AclDecisions;
import io.gregor.shell.workbench.securing.Observations.Cover;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.security.authorizer.AclEntry;

/** Tells whether the ACLs allow a use, exclude the use on purpose, or say nothing about the use. Immutable. */
final class AclCover {
    private final AclDecisions asWritten;
    private final AclDecisions fromAnyHost;
    private final AclDecisions unlessDenied;

    AclCover(List<AclBinding> acls) {
        asWritten = decisions(acls.stream());
        fromAnyHost = decisions(having(acls, AclPermissionType.ALLOW)
                .map(acl -> allow(
                        acl.pattern(), acl.entry().principal(), acl.entry().operation())));
        unlessDenied = decisions(Stream.concat(
                having(acls, AclPermissionType.DENY),
                Stream.of(ResourceType.values())
                        .filter(type -> type != ResourceType.ANY && type != ResourceType.UNKNOWN)
                        .map(type -> new ResourcePattern(type, ResourcePattern.WILDCARD_RESOURCE, PatternType.LITERAL))
                        .map(all -> allow(all, AclEntry.WILDCARD_PRINCIPAL_STRING, AclOperation.ALL))));
    }

    Cover of(Use use) {
        if (asWritten.allow(use)) {
            return Cover.ACL;
        }
        return fromAnyHost.allow(use) || !unlessDenied.allow(use) ? Cover.EXCLUDED : Cover.NONE;
    }

    /** An open resource counts as uncovered, so that the proposal also leads away from {@code allow.everyone.if.no.acl.found}. */
    private static AclDecisions decisions(Stream<AclBinding> acls) {
        return new AclDecisions(acls.distinct().toList(), new AuthorizerKeys("", List.of(), false));
    }

    private static Stream<AclBinding> having(List<AclBinding> acls, AclPermissionType permission) {
        return acls.stream().filter(acl -> acl.entry().permissionType() == permission);
    }

    private static AclBinding allow(ResourcePattern on, String principal, AclOperation operation) {
        return new AclBinding(
                on, new AccessControlEntry(principal, AclEntry.WILDCARD_HOST, operation, AclPermissionType.ALLOW));
    }
}
