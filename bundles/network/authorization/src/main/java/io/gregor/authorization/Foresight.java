package io.gregor.authorization;

import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.dispatch.Enforcement;
import io.gregor.internal.outcome.UsedRights;
import io.gregor.internal.outcome.UsedRights.Use;
import io.gregor.shared.security.AclDecisions;
import io.gregor.shared.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.authorizer.Authorizer;
import org.jspecify.annotations.Nullable;

/**
 * Foresees what new keys of the authorizer do on this node: which protection they lift, and which remembered use they deny. A reload, a
 * rolling restart and {@code acl:enforce} all ask through the dry run of a reload, so they name the same clients. Immutable.
 *
 * @param authorizer the authorizer in force, which has the ACLs; null on an open node
 * @param memories those of all roles of this node
 */
record Foresight(
        Enforcement before,
        @Nullable Authorizer authorizer,
        AuthorizerKeys after,
        List<UsedRights.Memory> memories,
        long nowMs) {

    private static final int MOST_PRINCIPALS = 20;
    private static final int MOST_RIGHTS = 4;
    private static final int MOST_NAMES = 3;

    /**
     * Returns what the user of a command must confirm.
     *
     * @throws ConfigException if the nodes themselves would be denied
     */
    List<String> losses() {
        List<String> losses = new ArrayList<>(lifted());
        if (!after.namesAuthorizer()) {
            return losses;
        }
        boolean isNewClass = !after.className().equals(before.keys().className());
        if (!after.namesStandardAuthorizer() || (isNewClass && before.enforces())) {
            if (isNewClass) {
                losses.add("authorizer.class.name=" + after.className()
                        + " decides from now on, and the node cannot foresee whom it denies");
            }
        } else if (before.mode() == Enforcement.Mode.OPEN) {
            if (after.superUsers().isEmpty() && !after.isOpenWithoutAcls()) {
                throw new ConfigException("super.users is empty, so the authorizer would deny the nodes themselves;"
                        + " add their principals");
            }
            losses.add(
                    UsedRights.CUT_OFF + "each client that no ACL allows, and the node has not observed who those are;"
                            + " acl:observe finds out");
        } else {
            losses.addAll(cutOffs());
        }
        return losses;
    }

    private List<String> lifted() {
        AuthorizerKeys keys = before.keys();
        if (!keys.namesAuthorizer()) {
            return List.of();
        }
        if (!after.namesAuthorizer()) {
            return List.of("without authorizer.class.name, this node allows everything to everyone");
        }
        List<String> lifted = new ArrayList<>();
        if (!keys.superUsers().containsAll(after.superUsers())) {
            lifted.add("super.users gets a further principal, who may then do everything");
        }
        if (after.isOpenWithoutAcls() && !keys.isOpenWithoutAcls()) {
            lifted.add("allow.everyone.if.no.acl.found=true opens each resource without an ACL to everyone");
        }
        return List.copyOf(lifted);
    }

    private List<String> cutOffs() {
        List<AclBinding> acls = acls();
        AclDecisions now = new AclDecisions(acls, before.keys());
        AclDecisions next = new AclDecisions(acls, after);
        List<Use> uses =
                memories.stream().flatMap(memory -> memory.uses().stream()).toList();
        uses.stream().filter(use -> use.isOfNode(nowMs)).forEach(use -> requireRightsOfNode(use, next));
        Map<String, List<Use>> denied = uses.stream()
                .filter(use -> use.operation() != AclOperation.CLUSTER_ACTION && !use.listsAll())
                .filter(use -> !next.allow(use) && (!before.enforces() || now.allow(use)))
                .collect(Collectors.groupingBy(Use::principal, TreeMap::new, Collectors.toList()));
        List<String> lines = new ArrayList<>(denied.values().stream()
                .limit(MOST_PRINCIPALS)
                .map(Foresight::line)
                .toList());
        if (denied.size() > MOST_PRINCIPALS) {
            lines.add(UsedRights.CUT_OFF + "principals=" + (denied.size() - MOST_PRINCIPALS)
                    + " more; acl:propose lists them");
        }
        if (!before.enforces() && memories.stream().anyMatch(memory -> memory.lacksUses(nowMs))) {
            lines.add(UsedRights.CUT_OFF + "each client that no ACL allows, and the node had no room for all uses;"
                    + " check the ACLs of your clients yourself");
        }
        return lines;
    }

    private List<AclBinding> acls() {
        try {
            return authorizer == null ? List.of() : Utils.toList(authorizer.acls(AclBindingFilter.ANY));
        } catch (ApiException notReady) {
            throw new ConfigException(
                    "the authorizer is not ready, so the node cannot judge the new keys; try again later");
        }
    }

    /** An ACL is not enough for a node that needs no ACL today. A controller must reach the other controllers before it can load any ACL. */
    private void requireRightsOfNode(Use use, AclDecisions next) {
        boolean needsAclToday = before.enforces() && !before.keys().superUsers().contains(use.principal());
        if (!after.superUsers().contains(use.principal()) && !(needsAclToday && next.allow(use))) {
            throw new ConfigException("super.users lacks principal=" + Printable.of(use.principal())
                    + ", with which a node calls from " + use.hostText() + "; add the principals of all nodes");
        }
    }

    /** Leaves out DESCRIBE beside other rights, because most other rights imply DESCRIBE. */
    private static String line(List<Use> ofPrincipal) {
        boolean hasOthers = ofPrincipal.stream().anyMatch(use -> use.operation() != AclOperation.DESCRIBE);
        Map<String, TreeSet<String>> names = ofPrincipal.stream()
                .filter(use -> !hasOthers || use.operation() != AclOperation.DESCRIBE)
                .collect(Collectors.groupingBy(
                        use -> use.operation() + " on " + use.type().name().toLowerCase(Locale.ROOT),
                        TreeMap::new,
                        Collectors.mapping(Use::name, Collectors.toCollection(TreeSet::new))));
        List<String> rights = names.entrySet().stream()
                .map(right -> right.getKey() + "=" + Printable.firstOf(right.getValue(), MOST_NAMES, ","))
                .toList();
        List<String> hosts =
                ofPrincipal.stream().map(Use::hostText).distinct().sorted().toList();
        return Printable.of(UsedRights.CUT_OFF + "principal="
                + ofPrincipal.getFirst().principal() + ", which uses " + Printable.firstOf(rights, MOST_RIGHTS, "; ")
                + ", from " + Printable.firstOf(hosts, MOST_NAMES, ","));
    }
}
