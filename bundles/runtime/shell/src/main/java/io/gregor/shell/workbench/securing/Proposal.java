package io.gregor.shell.workbench.securing;

import io.gregor.internal.outcome.UsedRights.Use;
import io.gregor.shell.workbench.acl.AclWords;
import io.gregor.shell.workbench.securing.Observations.Cover;
import io.gregor.shell.workbench.securing.Observations.Right;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.security.authorizer.AclEntry;

/**
 * Turns the uses that no ACL allows into the narrowest ACLs that keep their clients working. A generated name becomes a prefix, because the
 * client's next run would use another name. Owned by the thread that runs the command.
 */
final class Proposal {

    /** A part of a name that is a UUID, a hash, or a number of four digits or more. A name that begins with such a part has no prefix. */
    private static final Pattern GENERATED = Pattern.compile(
            "(?<=^|[-_.:])(?:\\d{4,}|(?=[a-f]{0,7}\\d)[\\da-f]{8,}|[\\da-f]{8}-[\\da-f]{4}-[\\da-f]{4})(?![a-zA-Z\\d])"
                    + "|[\\da-f]{24,}");

    /** The console tools draw a number below 100,000, which may be short. */
    private static final Pattern OF_TOOLS = Pattern.compile("((?:console|perf)(?:-share)?-consumer-)\\d+");

    /** The endings of the topics that Kafka Streams creates for itself, under the name of its group. */
    private static final Pattern OF_STREAMS =
            Pattern.compile(".+-(?:changelog|repartition|subscription-(?:registration|response)(?:-\\d+)?-topic)");

    private static final Set<Cover> UNCOVERED = EnumSet.range(Cover.NONE, Cover.IN_PART);

    private static final Set<AclOperation> IMPLY_DESCRIBE =
            EnumSet.of(AclOperation.READ, AclOperation.WRITE, AclOperation.DELETE, AclOperation.ALTER);

    /**
     * A resource, or all resources with a prefix, of one principal. Immutable.
     *
     * @param review what the reader of the file should check; empty if there is nothing
     * @param withheld why the ACLs are only shown as a comment; empty if they are proposed
     */
    record Target(String principal, ResourceType type, String name, boolean isPrefix, String review, String withheld) {

        static final Comparator<Target> ORDER = Comparator.comparing(Target::principal)
                .thenComparing(Target::withheld)
                .thenComparing(Target::type)
                .thenComparing(Target::name)
                .thenComparing(Target::isPrefix)
                .thenComparing(Target::review);
    }

    private final List<Right> rights;

    /** By type and name, the clients that use each resource. A resource that nobody has used has an empty set. */
    private final Map<ResourceType, NavigableMap<String, Set<String>>> users = new HashMap<>();

    /** By type and name, the ACLs that exist. They tell what an operator has meant for whom, also before its first use. */
    private final Map<ResourceType, NavigableMap<String, List<AccessControlEntry>>> granted = new HashMap<>();

    private final Map<List<Object>, Boolean> harmlessPrefixes = new HashMap<>();

    Proposal(List<Right> rights, Map<ResourceType, Collection<String>> existing, List<AclBinding> acls) {
        this.rights = rights;
        acls.forEach(acl -> granted.computeIfAbsent(acl.pattern().resourceType(), _ -> new TreeMap<>())
                .computeIfAbsent(acl.pattern().name(), _ -> new ArrayList<>())
                .add(acl.entry()));
        existing.forEach((type, names) -> names.forEach(name -> named(type).put(name, new HashSet<>())));
        rights.stream()
                .filter(right -> right.cover() == Cover.NONE || right.cover() == Cover.ACL)
                .map(Right::use)
                .forEach(use -> named(use.type())
                        .computeIfAbsent(use.name(), _ -> new HashSet<>())
                        .add(use.principal()));
    }

    private NavigableMap<String, Set<String>> named(ResourceType type) {
        return users.computeIfAbsent(type, _ -> new TreeMap<>());
    }

    /** Returns the operations that each target lacks. */
    NavigableMap<Target, Set<AclOperation>> acls() {
        NavigableMap<Target, Set<AclOperation>> all = new TreeMap<>(Target.ORDER);
        for (Right right : rights) {
            if (UNCOVERED.contains(right.cover())) {
                Use use = right.use();
                String withheld = withheld(right);
                Optional<String> prefix = prefix(use).filter(one -> withheld.isEmpty() && isHarmless(use, one));
                all.computeIfAbsent(
                                new Target(
                                        use.principal(),
                                        use.type(),
                                        prefix.orElse(use.name()),
                                        prefix.isPresent(),
                                        prefix.isPresent() ? "a prefix for generated names" : review(use),
                                        withheld),
                                _ -> EnumSet.noneOf(AclOperation.class))
                        .add(use.operation());
            }
        }
        all.values().forEach(Proposal::dropImplied);
        return all;
    }

    private static void dropImplied(Set<AclOperation> operations) {
        if (operations.stream().anyMatch(IMPLY_DESCRIBE::contains)) {
            operations.remove(AclOperation.DESCRIBE);
        }
        if (operations.contains(AclOperation.ALTER_CONFIGS)) {
            operations.remove(AclOperation.DESCRIBE_CONFIGS);
        }
    }

    private static String review(Use use) {
        if (use.type() == ResourceType.CLUSTER) {
            return use.operation() == AclOperation.ALTER ? "it lets the principal grant itself everything" : "";
        }
        return GENERATED.matcher(use.name()).find() ? "if the name is generated, the next name will be denied" : "";
    }

    /** Clients choose the names, so a file that is applied unread must grant nothing to a stranger or to everyone. */
    private static String withheld(Right right) {
        Use use = right.use();
        if (use.principal().equals(AclEntry.WILDCARD_PRINCIPAL_STRING)) {
            return "an ACL takes * for all";
        }
        if (right.cover() == Cover.DENIED) {
            return "an authorizer has denied this";
        }
        if (right.cover() == Cover.LOST) {
            return "it has worked earlier, but an authorizer has denied it since; grant it unless that is intended";
        }
        if (right.cover() == Cover.IN_PART) {
            return "the client lists all or uses a pattern, and will see only what it may describe";
        }
        if (right.cover() == Cover.EXCLUDED) {
            return "an ACL denies this, or allows it only from other hosts than " + use.hostText();
        }
        if (use.principal().equals(KafkaPrincipal.ANONYMOUS.toString())) {
            return "it would allow this to everyone without a login";
        }
        if (use.name().endsWith(Use.MORE)) {
            return "a * stands for the names that a node had no room for; grant a prefix that covers them";
        }
        return AclWords.canName(use.principal(), use.type(), use.name())
                ? ""
                : "acl:add takes this name for a mistake; use Kafka's tools if it is none";
    }

    /** A number in a topic's name is more often a year than generated, so only the topics of Kafka Streams get a prefix. */
    private Optional<String> prefix(Use use) {
        String name = use.name();
        if (use.type() == ResourceType.GROUP || use.type() == ResourceType.TRANSACTIONAL_ID) {
            return generatedFrom(name);
        }
        if (use.type() == ResourceType.TOPIC && OF_STREAMS.matcher(name).matches()) {
            for (int end = name.lastIndexOf('-'); end > 0; end = name.lastIndexOf('-', end - 1)) {
                if (named(ResourceType.GROUP)
                        .getOrDefault(name.substring(0, end), Set.of())
                        .contains(use.principal())) {
                    return Optional.of(name.substring(0, end + 1));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> generatedFrom(String name) {
        Matcher ofTool = OF_TOOLS.matcher(name);
        return ofTool.matches()
                ? Optional.of(ofTool.group(1))
                : GENERATED
                        .matcher(name)
                        .results()
                        .findFirst()
                        .filter(part -> part.start() > 1)
                        .map(part -> name.substring(0, part.start()));
    }

    /** Whether a prefix gives the principal no topic or id of somebody else. The tools' throw-away groups belong to nobody. */
    private boolean isHarmless(Use use, String prefix) {
        return OF_TOOLS.matcher(use.name()).matches()
                || harmlessPrefixes.computeIfAbsent(
                        List.of(use.principal(), use.type(), prefix),
                        _ -> widensNoAcl(use, prefix)
                                && named(use.type()).subMap(prefix, prefix + Character.MAX_VALUE).entrySet().stream()
                                        .allMatch(other -> other.getValue().contains(use.principal())
                                                || (other.getValue().isEmpty()
                                                        && isOfEarlierRun(use.type(), other.getKey(), prefix))));
    }

    private boolean widensNoAcl(Use use, String prefix) {
        return granted
                .getOrDefault(use.type(), new TreeMap<>())
                .subMap(prefix, prefix + Character.MAX_VALUE)
                .values()
                .stream()
                .flatMap(List::stream)
                .allMatch(acl ->
                        acl.principal().equals(use.principal()) && acl.host().equals(AclEntry.WILDCARD_HOST));
    }

    private static boolean isOfEarlierRun(ResourceType type, String name, String prefix) {
        return type == ResourceType.TOPIC
                ? OF_STREAMS.matcher(name).matches()
                : generatedFrom(name).equals(Optional.of(prefix));
    }
}
