package io.gregor.shell;

import io.gregor.internal.dispatch.Authorization;
import io.gregor.shared.security.AclHosts;
import io.gregor.shared.shell.JsonNames;
import io.gregor.shell.internal.AclCheck;
import io.gregor.shell.internal.Arguments;
import io.gregor.shell.internal.Command;
import io.gregor.shell.internal.CommandSet;
import io.gregor.shell.internal.ParsedArguments;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Descriptor;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.server.authorizer.Authorizer;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Commands that query this node's active authorizer. Shared: any thread. */
@Component
public final class AclCommands implements CommandSet {
    /** This filter compares addresses, because IPv6 has several spellings for one. */
    private static final String HOST = "host=";

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    volatile List<Authorization> authorizations = List.of();

    @Command(name = "acl:list", example = "acl:list resource~TOPIC", details = "See docs/operate/authorization.md.")
    @Descriptor("lists the ACLs in effect on this node")
    @JsonNames("resource pattern name principal host operation permission")
    public Table list(List<String> words) {
        List<String> filters = new ArrayList<>();
        List<AclBinding> acls = new ArrayList<>();
        acls(authorizer(), AclBindingFilter.ANY).forEach(acls::add);
        for (String filter : words) {
            if (filter.toLowerCase(Locale.ROOT).startsWith(HOST)) {
                String host = AclHosts.canonical(filter.substring(HOST.length()));
                acls.removeIf(acl -> !AclHosts.canonical(acl.entry().host()).equalsIgnoreCase(host));
            } else {
                filters.add(filter);
            }
        }
        Table table = new Table("RESOURCE", "PATTERN", "NAME", "PRINCIPAL", "HOST", "OPERATION", "PERMISSION");
        acls.forEach(acl -> table.add(
                acl.pattern().resourceType(),
                acl.pattern().patternType(),
                acl.pattern().name(),
                acl.entry().principal(),
                acl.entry().host(),
                acl.entry().operation(),
                acl.entry().permissionType()));
        return table.matching(filters);
    }

    /** Checks whether a principal may perform an operation. */
    @Command(name = "acl:test", example = "acl:test User:alice READ topic:orders")
    @Descriptor("checks whether a principal may perform an operation, and shows the deciding ACLs; logs nothing")
    @Arguments({
        "PRINCIPAL: for example User:alice",
        "OPERATION: READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, CLUSTER_ACTION, ...",
        "RESOURCE: topic:NAME, group:NAME, transactional_id:NAME, delegation_token:NAME, user:NAME or cluster",
        "[--host ADDRESS]: the client's address, default 127.0.0.1"
    })
    @JsonNames("allowed message")
    public Details test(CommandSession session, ParsedArguments words) {
        Authorizer authorizer = authorizer();
        AclCheck check = AclCheck.of(
                words.word(0),
                words.word(1),
                words.word(2),
                words.value("--host").orElse("127.0.0.1"));
        return check.explain(authorizer, acls(authorizer, check.candidates()));
    }

    private static Iterable<AclBinding> acls(Authorizer authorizer, AclBindingFilter filter) {
        try {
            return authorizer.acls(filter);
        } catch (ApiException | UnsupportedOperationException none) {
            throw new IllegalArgumentException("the authorizer cannot list ACLs: " + none.getMessage(), none);
        }
    }

    private Authorizer authorizer() {
        return authorizations.stream()
                .map(Authorization::authorizer)
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no authorizer: everything is allowed to everyone; authorizer.class.name names one"));
    }
}
