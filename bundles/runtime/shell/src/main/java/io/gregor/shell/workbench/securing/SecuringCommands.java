package io.gregor.shell.workbench.securing;

import io.gregor.internal.dispatch.Enforcement;
import io.gregor.internal.shell.Need;
import io.gregor.shared.keys.GregorConfigs;
import io.gregor.shared.peer.Answers;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.access.AccessReports;
import io.gregor.shell.internal.access.EnforcingReloads;
import io.gregor.shell.internal.brokers.Brokers;
import io.gregor.shell.internal.command.Caller;
import io.gregor.shell.internal.command.Command;
import io.gregor.shell.internal.command.CommandSet;
import io.gregor.shell.internal.command.Invocation;
import io.gregor.shell.internal.config.ChangeSubmitter;
import io.gregor.shell.internal.login.ClusterLogins;
import io.gregor.shell.internal.output.Cell;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import io.gregor.shell.workbench.acl.AclChanges;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** The commands that lead from an open cluster to enforced ACLs. Shared: any thread. */
@Component
public final class SecuringCommands implements CommandSet {

    private static final String PAGE = "See docs/operate/securing.md.";

    private final Brokers brokers;
    private final AccessReports reports;
    private final EnforcingReloads reloads;
    private final ChangeSubmitter settings;
    private final AclChanges acls;
    private final ClusterLogins logins;

    /** Called by Declarative Services. */
    @Activate
    public SecuringCommands(
            @Reference Brokers brokers,
            @Reference AccessReports reports,
            @Reference EnforcingReloads reloads,
            @Reference ChangeSubmitter settings,
            @Reference AclChanges acls,
            @Reference ClusterLogins logins) {
        this.brokers = brokers;
        this.reports = reports;
        this.reloads = reloads;
        this.settings = settings;
        this.acls = acls;
        this.logins = logins;
    }

    @Command(
            name = "acl:observe",
            help = "lets the nodes without an authorizer keep ACLs and note who uses what; they still allow everything",
            arguments = "[--dry-run]: checks the nodes without changing anything",
            example = "acl:observe",
            details =
                    "It sets the cluster default `gregor.acl.observe.enable`. A node with an authorizer goes on enforcing. "
                            + PAGE,
            console = Need.ALTER_CONFIGS,
            httpOptions = "--dry-run")
    @JsonNames("message")
    public Details observe(Invocation call) {
        Map<Integer, AccessReports.Report> nodes = EnforcementSwitch.ofAll(reports.ask());
        if (nodes.values().stream().noneMatch(node -> node.enforcement().mode() == Enforcement.Mode.OPEN)) {
            return Details.message("unchanged: each node observes or enforces already, and notes who uses what");
        }
        boolean isDryRun = call.has("--dry-run");
        Details result = settings.changeCluster(
                call.caller(), Map.of(GregorConfigs.ACL_OBSERVE_ENABLE_CONFIG, "true"), Map.of(), isDryRun);
        return isDryRun
                ? result
                : result.print("everything is still allowed; run acl:propose when each client has done its work once");
    }

    @Command(
            name = "acl:uses",
            help = "lists which principal has used which right on any node, and first the uses that no ACL allows",
            arguments = Table.FILTERS,
            example = "acl:uses covered=no",
            details =
                    "`denied` marks an attempt that an authorizer has refused, and `lost` such an attempt that has worked earlier. `excluded` marks a"
                            + " use that an ACL denies, or allows only from other hosts. `in part` marks a listing that shows only some resources. "
                            + PAGE,
            readOnly = true,
            console = Need.DESCRIBE)
    @JsonNames("covered principal operation resource name host lastUsedMs")
    public Table uses(Invocation call) {
        Observations seen = observations(call.caller());
        Table table =
                new Table("COVERED", "PRINCIPAL", "OPERATION", "RESOURCE", "NAME", "HOST", "LAST-USED=lastUsedMs");
        seen.rights()
                .forEach(right -> table.add(
                        right.cover().word(),
                        right.use().principal(),
                        right.use().operation(),
                        right.use().type(),
                        right.use().name(),
                        right.use().hostText(),
                        Cell.time(right.use().lastMs())));
        return table.matching(call.from(0)).withNotes(seen.gaps());
    }

    @Command(
            name = "acl:propose",
            help = "prints the ACLs that the observed clients lack, as a file for state:apply",
            example = "acl:propose",
            details = "Read its comments before you apply it. It works under an enforcing authorizer too. " + PAGE,
            readOnly = true,
            console = Need.DESCRIBE)
    @JsonNames(
            "acls{principal operation resource prefixed} withheld{principal operation resource prefixed reason} notes")
    public Details propose(Invocation call) {
        Observations seen = observations(call.caller());
        return new ProposalFile(seen, brokers.with(ExistingNames::of), brokers.image(), logins.connected()).details();
    }

    private Observations observations(Caller caller) {
        Answers<AccessReports.Report> answers = reports.ask();
        if (answers.values().values().stream()
                .allMatch(node -> node.enforcement().mode() == Enforcement.Mode.OPEN)) {
            throw new IllegalArgumentException("no authorizer: no node notes who uses what; acl:observe begins that");
        }
        return observations(caller, answers);
    }

    private Observations observations(Caller caller, Answers<AccessReports.Report> answers) {
        return new Observations(
                answers,
                brokers.image().acls().acls().values().stream()
                        .map(StandardAcl::toBinding)
                        .toList(),
                acls.principalsOfNodes(),
                use -> caller.may(AclOperation.DESCRIBE, use.type(), use.name()),
                Time.SYSTEM.milliseconds());
    }

    @Command(
            name = "acl:enforce",
            help = "checks that the files of all nodes name the same authorizer, and then switches each node to it",
            arguments = "[--dry-run]: checks the nodes, and names the clients that would be denied",
            example = "acl:enforce --dry-run",
            details =
                    "It reloads each node's file, and can be repeated if it has stopped. It has no undo: the way back is the"
                            + " previous file and `gregor reload`. " + PAGE)
    @JsonNames("nodes dryRun message")
    public Details enforce(Invocation call) {
        Details result = new EnforcementSwitch(reloads, call).run(acls::principalsOfNodes);
        return result.withWarnings(observations(call.caller(), reports.ask()).shorterListings());
    }
}
