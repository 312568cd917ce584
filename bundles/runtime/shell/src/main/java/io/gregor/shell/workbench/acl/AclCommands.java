package io.gregor.shell.workbench.acl;

import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.outcome.UsedRights;
import io.gregor.internal.shell.CommandSpec;
import io.gregor.internal.shell.Need;
import io.gregor.shared.security.AclDecisions;
import io.gregor.shared.security.AclHosts;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.access.AccessReports;
import io.gregor.shell.internal.change.Subjects;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands about ACLs. Shared: any thread. */
@Component
public final class AclCommands implements CommandSet {
    /** This filter compares addresses, because IPv6 has several spellings for one. */
    private static final String HOST = "host=";

    private static final String PRINCIPAL = "PRINCIPAL: for example User:alice; User:* is everyone";
    private static final String RESOURCES =
            "RESOURCE...: topic:NAME, group:NAME, transactional_id:NAME, delegation_token:NAME, user:NAME or cluster;"
                    + " the name * stands for all";
    private static final String PREFIXED = "[--prefixed]: each NAME is a prefix";
    private static final String DENY = "[--deny]: the ACLs deny instead of allowing";
    private static final String HOSTS =
            "[--host ADDRESS]...: the clients' IP address, or a range such as 10.0.0.0/8; default: *";
    private static final String FORCE =
            "[--force]: even if it locks out the nodes, or closes or opens a resource to everyone";
    private static final String DRY_RUN = "[--dry-run]: shows the ACLs and the warnings without changing anything";

    private final AclChanges changes;
    private final AccessReports reports;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Authorization> authorizations = List.of();

    /** Called by Declarative Services. */
    @Activate
    public AclCommands(@Reference AclChanges changes, @Reference AccessReports reports) {
        this.changes = changes;
        this.reports = reports;
    }

    @Command(
            name = "acl:list",
            help = "lists the ACLs in effect on this node, and when a client has last used each",
            arguments = Table.FILTERS,
            example = "acl:list resource~TOPIC",
            details =
                    "The last use is that on any node, within eight days. An ACL that denies has none. See docs/operate/authorization.md.",
            readOnly = true,
            console = Need.DESCRIBE)
    @JsonNames("resource pattern name principal host operation permission lastUsedMs")
    public Table list(List<String> words) {
        List<String> filters = new ArrayList<>();
        Set<AclBinding> acls = ActiveAcls.of(authorizations).matching(AclBindingFilter.ANY);
        for (String filter : words) {
            if (filter.toLowerCase(Locale.ROOT).startsWith(HOST)) {
                String host = AclHosts.canonical(filter.substring(HOST.length()));
                acls.removeIf(acl -> !AclHosts.canonical(acl.entry().host()).equalsIgnoreCase(host));
            } else {
                filters.add(filter);
            }
        }
        Map<AclBinding, Long> usedMs = lastUses(acls);
        Table table = new Table(
                "RESOURCE", "PATTERN", "NAME", "PRINCIPAL", "HOST", "OPERATION", "PERMISSION", "LAST-USED=lastUsedMs");
        acls.forEach(acl -> table.add(
                acl.pattern().resourceType(),
                acl.pattern().patternType(),
                acl.pattern().name(),
                acl.entry().principal(),
                acl.entry().host(),
                acl.entry().operation(),
                acl.entry().permissionType(),
                Optional.ofNullable(usedMs.get(acl)).map(Cell::time).orElse(Cell.NONE)));
        return table.matching(filters);
    }

    private Map<AclBinding, Long> lastUses(Set<AclBinding> acls) {
        AclIndex index = new AclIndex(acls);
        Map<AclBinding, Long> usedMs = new HashMap<>();
        for (UsedRights.Use use : acls.isEmpty() ? List.<UsedRights.Use>of() : reports.usedRights()) {
            index.applyingTo(use)
                    .filter(acl -> acl.entry().permissionType() == AclPermissionType.ALLOW)
                    .forEach(acl -> usedMs.merge(acl, use.lastMs(), Math::max));
        }
        return usedMs;
    }

    /** Checks whether a principal may perform an operation. */
    @Command(
            name = "acl:test",
            help = "checks whether a principal may perform an operation, and shows the deciding ACLs; logs nothing",
            arguments = {
                "PRINCIPAL: for example User:alice",
                "OPERATION: READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, CLUSTER_ACTION, ...",
                "RESOURCE: topic:NAME, group:NAME, transactional_id:NAME, delegation_token:NAME, user:NAME or cluster",
                "[--host ADDRESS]: the client's address, default 127.0.0.1"
            },
            example = "acl:test User:alice READ topic:orders",
            readOnly = true)
    @JsonNames("allowed message")
    public Details test(Invocation call) {
        ActiveAcls active = ActiveAcls.of(authorizations);
        AclCheck check = AclCheck.of(
                call.word(0), call.word(1), call.word(2), call.value("--host").orElse("127.0.0.1"));
        Set<AclBinding> candidates = active.matching(check.candidates());
        if (authorizations.stream().allMatch(Authorization::isEnforcing)) {
            return check.explain(active.authorizer(), candidates);
        }
        return check.explain(new AclDecisions(candidates, changes.keys()).authorizer(), candidates)
                .print("  this node only observes, and allows everything until acl:enforce");
    }

    @Command(
            name = "acl:add",
            help = "adds ACLs: one for each operation, resource and host",
            arguments = {
                PRINCIPAL,
                "OPERATION: producer, consumer, ALL, READ, WRITE, CREATE, DELETE, ...; separate several by commas",
                RESOURCES,
                PREFIXED,
                DENY,
                HOSTS,
                FORCE,
                DRY_RUN
            },
            example = "acl:add User:alice consumer topic:orders group:billing",
            details =
                    "`change:undo` removes the ACLs that were new. See docs/operate/authorization.md#grant-and-revoke-access.",
            console = Need.ALTER,
            httpOptions = {"--dry-run", "--force", "--prefixed", "--deny", "--host"},
            auditedWords = CommandSpec.ALL_WORDS)
    @JsonNames(Subjects.JSON)
    public Details add(Invocation call) {
        return changes.add(call.caller(), call);
    }

    @Command(
            name = "acl:remove",
            help = "removes the ACLs that acl:add makes of the same arguments",
            arguments = {
                PRINCIPAL,
                "OPERATION: as for acl:add, or ANY for the ACLs of every operation",
                RESOURCES,
                PREFIXED,
                DENY,
                HOSTS,
                FORCE,
                DRY_RUN
            },
            example = "acl:remove User:alice READ topic:orders",
            details = "It fails if no ACL matches. `change:undo` adds the removed ACLs again.",
            console = Need.ALTER,
            httpOptions = {"--dry-run", "--force", "--prefixed", "--deny", "--host"},
            auditedWords = CommandSpec.ALL_WORDS)
    @JsonNames(Subjects.JSON)
    public Details remove(Invocation call) {
        return changes.remove(call.caller(), call);
    }
}
