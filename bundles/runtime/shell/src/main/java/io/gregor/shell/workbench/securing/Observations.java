package io.gregor.shell.workbench.securing;

import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.dispatch.Enforcement;
import io.gregor.internal.outcome.UsedRights;
import io.gregor.internal.outcome.UsedRights.Use;
import io.gregor.shared.peer.Answers;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.access.AccessReports.Report;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;

/**
 * What all nodes have seen of their clients, compared with the ACLs. Immutable.
 *
 * @param connectedNodes the principals of the nodes around this broker, which need not have called any other node
 * @param isVisible whether the user of the command may learn of a use
 */
record Observations(
        Answers<Report> answers,
        List<AclBinding> acls,
        Set<String> connectedNodes,
        Predicate<Use> isVisible,
        long nowMs) {

    private static final int MOST_NAMED = 5;
    private static final Comparator<Use> BY_TIME = Comparator.comparingLong(Use::lastMs);

    /** Why a right is allowed or not, the most urgent case first. */
    enum Cover {
        /** The client has used the right, and no ACL allows that. */
        NONE("no"),
        /** The client has used the right, which an ACL denies, or allows only from other hosts. */
        EXCLUDED("excluded"),
        /** The client has used the right, and an authorizer has denied a later attempt. */
        LOST("lost"),
        /** An authorizer has denied each attempt, and still would. */
        DENIED("denied"),
        /** The client asks for all resources of a type, and gets only those that it may describe. */
        IN_PART("in part"),
        ACL("yes"),
        SUPER_USER("super user"),
        /** The principal is that of a node, and belongs into {@code super.users}. */
        NODE("node");

        private final String word;

        Cover(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }
    }

    /** The last use of one right on any node. Immutable. */
    record Right(Use use, Cover cover) {}

    /** Returns each right once, and first the rights that no ACL allows. A right whose hosts differ in their cover comes once for each cover. */
    List<Right> rights() {
        Set<String> nodes = nodes();
        List<String> superUsers = keys().superUsers();
        AclCover cover = new AclCover(acls);
        Map<List<Object>, Long> deniedMs = new HashMap<>();
        Set<List<Object>> worked = new HashSet<>();
        Map<List<Object>, Use> byHost = new HashMap<>();
        for (Report node : answers.values().values()) {
            node.uses().forEach(use -> worked.add(key(use, "")));
            node.denials().forEach(use -> deniedMs.merge(key(use, ""), use.lastMs(), Math::max));
            Stream.concat(node.uses().stream(), node.denials().stream())
                    .filter(isVisible)
                    .forEach(use -> byHost.merge(key(use, use.address()), use, BinaryOperator.maxBy(BY_TIME)));
        }
        Map<List<Object>, Right> byCover = new HashMap<>();
        for (Use use : byHost.values()) {
            Cover found = nodes.contains(use.principal())
                    ? Cover.NODE
                    : superUsers.contains(use.principal()) ? Cover.SUPER_USER : cover.of(use);
            boolean isUncovered = found == Cover.NONE || found == Cover.EXCLUDED;
            // A right that somebody has taken away on purpose must not be proposed again, so a later denial wins over
            // an earlier use from any host.
            if (isUncovered && deniedMs.getOrDefault(key(use, ""), 0L) >= use.lastMs()) {
                found = found == Cover.NONE && worked.contains(key(use, "")) ? Cover.LOST : Cover.DENIED;
            } else if (isUncovered && use.listsAll()) {
                found = Cover.IN_PART;
            } else if (isUncovered && use.operation() == AclOperation.CLUSTER_ACTION) {
                // A node has acted under this principal before it got its present login.
                continue;
            }
            byCover.merge(
                    key(use, found),
                    new Right(use, found),
                    BinaryOperator.maxBy(Comparator.comparing(Right::use, BY_TIME)));
        }
        return byCover.values().stream()
                .sorted(Comparator.comparing(Right::cover)
                        .thenComparing(right -> right.use().principal())
                        .thenComparing(right -> right.use().type())
                        .thenComparing(right -> right.use().name())
                        .thenComparing(right -> right.use().operation()))
                .toList();
    }

    private static List<Object> key(Use use, Object detail) {
        return List.of(use.principal(), use.operation(), use.type(), use.name(), detail);
    }

    /** Returns a line about the clients whose listings an authorizer would shorten. They get no error, so they are no loss. */
    List<String> shorterListings() {
        if (answers.values().isEmpty()) {
            return List.of();
        }
        List<String> principals = rights().stream()
                .filter(right -> right.cover() == Cover.IN_PART)
                .map(right -> right.use().principal())
                .distinct()
                .toList();
        return principals.isEmpty()
                ? List.of()
                : List.of(
                        "principals=" + Printable.firstOf(principals, MOST_NAMED, ";")
                                + " list all or use a pattern, and see only what they may describe; acl:propose has the details");
    }

    /** Returns the principals with which the nodes call each other. */
    SortedSet<String> nodes() {
        SortedSet<String> nodes = new TreeSet<>(connectedNodes);
        answers.values().values().stream()
                .flatMap(node -> node.uses().stream())
                .filter(use -> use.isOfNode(nowMs))
                .forEach(use -> nodes.add(use.principal()));
        return nodes;
    }

    /** Returns the keys of a node that enforces, or else those of any node. */
    AuthorizerKeys keys() {
        return answers.values().values().stream()
                .map(Report::enforcement)
                .max(Comparator.comparing(Enforcement::mode))
                .orElseThrow()
                .keys();
    }

    /** Whether each node that has answered enforces. */
    boolean isEnforced() {
        return answers.values().values().stream()
                .allMatch(node -> node.enforcement().enforces());
    }

    /** Returns for how long all nodes have watched together. A role begins with its first request, so a node counts from its earlier role. */
    long watchedMs() {
        long sinceMs = answers.values().values().stream()
                .mapToLong(node -> node.memories().stream()
                        .mapToLong(UsedRights.Memory::sinceMs)
                        .filter(timeMs -> timeMs > 0)
                        .min()
                        .orElse(nowMs))
                .max()
                .orElse(nowMs);
        return Math.clamp(nowMs - sinceMs, 0, UsedRights.KEPT_MS);
    }

    /** Returns a line for each node whose uses are missing or incomplete. */
    List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        answers.reasons().forEach((node, reason) -> gaps.add("the uses of node=" + node + " are missing: " + reason));
        answers.values().forEach((node, report) -> {
            if (report.enforcement().mode() == Enforcement.Mode.OPEN) {
                gaps.add("the uses of node=" + node + " are missing, because it does not observe");
            } else if (report.memories().stream().anyMatch(memory -> memory.lacksUses(nowMs))) {
                gaps.add("some uses of node=" + node + " are missing, because its memory was full");
            }
        });
        return gaps;
    }
}
