package io.gregor.shell.workbench.securing;

import io.gregor.internal.login.KnownClient;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.output.Details;
import io.gregor.shell.internal.output.DurationText;
import io.gregor.shell.internal.output.Json;
import io.gregor.shell.workbench.acl.AclCheck;
import io.gregor.shell.workbench.securing.Proposal.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;

/**
 * Writes the output of {@code acl:propose}: a state file, whose comments say what its reader must judge. Each name stands in the file as a
 * string of JSON, so that no name that a client has chosen can end its line. Immutable.
 */
record ProposalFile(Observations seen, ExistingNames existing, MetadataImage image, List<KnownClient> connected) {

    private static final int MOST_LISTED = 200;

    Details details() {
        Map<Target, Set<AclOperation>> acls = new Proposal(seen.rights(), existing.names(), seen.acls()).acls();
        List<String> notes = notes();
        Details file = new Details();
        notes.forEach(note -> file.print(("# " + note).stripTrailing()));
        file.print(acls.keySet().stream().anyMatch(target -> target.withheld().isEmpty()) ? "acls:" : "acls: []");
        List<Object> proposed = new ArrayList<>();
        List<Object> withheld = new ArrayList<>();
        acls.forEach((target, operations) -> {
            Map<String, Object> entry = entry(target, operations);
            String line = "- {principal: " + Json.of(target.principal()) + ", operation: " + operations + ", resource: "
                    + Json.of(resource(target)) + (target.isPrefix() ? ", prefixed: true}" : "}");
            if (target.withheld().isEmpty()) {
                proposed.add(entry);
                file.print("  " + line + (target.review().isEmpty() ? "" : "  # review: " + target.review()));
            } else {
                entry.put("reason", target.withheld());
                withheld.add(entry);
                file.print("  # " + line + "  # left out: " + target.withheld());
            }
        });
        return file.with("acls", proposed).with("withheld", withheld).with("notes", notes);
    }

    private static Map<String, Object> entry(Target target, Set<AclOperation> operations) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("principal", target.principal());
        entry.put("operation", operations);
        entry.put("resource", resource(target));
        entry.put("prefixed", target.isPrefix());
        return entry;
    }

    private static String resource(Target target) {
        return target.type().name().toLowerCase(Locale.ROOT)
                + (target.type() == ResourceType.CLUSTER ? "" : ":" + target.name());
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>(List.of(
                "The ACLs that the clients lack. Review them, and give this file to state:apply, without --prune.",
                "The nodes have watched for " + DurationText.text(seen.watchedMs()) + "."));
        List<String> gaps =
                Stream.concat(seen.gaps().stream(), existing.gaps().stream()).toList();
        section(notes, "Incomplete:", gaps);
        if (gaps.isEmpty()) {
            notes.add("All nodes have answered, and no memory was full.");
        }
        notes.addAll(
                List.of(
                        "",
                        "The nodes know nothing of a job that has not run in that time, nor of what a client needs only at its",
                        "start, such as CREATE on its topics. Restart each client once before you enforce, and propose again."));
        if (!seen.isEnforced()) {
            SortedSet<String> superUsers = seen.nodes();
            superUsers.addAll(seen.keys().superUsers());
            section(
                    notes,
                    "Before acl:enforce, write these lines into each node's file, and add your administrators:",
                    List.of(
                            "authorizer.class.name=" + StandardAuthorizer.class.getName(),
                            "super.users=" + String.join(";", superUsers)));
        }
        String anonymous = KafkaPrincipal.ANONYMOUS.toString();
        section(
                notes,
                seen.nodes().contains(anonymous)
                        ? "The nodes have no login, so User:ANONYMOUS must be a super user. So are these clients:"
                        : "These clients are still anonymous:",
                connected.stream()
                        .filter(one -> one.client().principal().equals(anonymous)
                                && one.client().node().isEmpty())
                        .map(one -> "client.id=" + Json.of(one.client().clientId()) + " from "
                                + one.client().address() + " at listener="
                                + one.login().listener())
                        .toList());
        section(
                notes,
                "These ACLs exist already. On an open cluster, anybody could have added them:",
                seen.acls().stream().map(AclCheck::text).toList());
        section(
                notes,
                "These SCRAM users exist. On an open cluster, anybody could have added them:",
                image.scram().mechanisms().values().stream()
                        .flatMap(users -> users.keySet().stream())
                        .toList());
        notes.add("");
        return notes;
    }

    private static void section(List<String> notes, String heading, Collection<String> lines) {
        SortedSet<String> sorted = lines.stream().map(Printable::of).collect(Collectors.toCollection(TreeSet::new));
        if (!sorted.isEmpty()) {
            notes.addAll(List.of("", heading));
            sorted.stream().limit(MOST_LISTED).forEach(line -> notes.add("  " + line));
            if (sorted.size() > MOST_LISTED) {
                notes.add("  and " + (sorted.size() - MOST_LISTED) + " more");
            }
        }
    }
}
