package io.gregor.shell.workbench.acl;

import io.gregor.shared.security.AclHosts;
import io.gregor.shared.text.Printable;
import io.gregor.shell.internal.command.ParsedArguments;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.security.authorizer.AclEntry;

/** The ACLs that the arguments of {@code acl:add} or {@code acl:remove} name. Owned by the thread that runs the command. */
public record AclWords(ParsedArguments words) {
    /** What {@code --producer} and {@code --consumer} of {@code kafka-acls.sh} stand for. */
    private static final Map<String, Map<ResourceType, List<AclOperation>>> ROLES = Map.of(
            "producer",
            Map.of(
                    ResourceType.TOPIC, List.of(AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE),
                    ResourceType.TRANSACTIONAL_ID, List.of(AclOperation.WRITE, AclOperation.DESCRIBE),
                    ResourceType.CLUSTER, List.of(AclOperation.IDEMPOTENT_WRITE)),
            "consumer",
            Map.of(
                    ResourceType.TOPIC, List.of(AclOperation.READ, AclOperation.DESCRIBE),
                    ResourceType.GROUP, List.of(AclOperation.READ)));

    /** A space, an invisible character or a typographic quote at either end, as a word processor or a chat leaves it. */
    private static final Pattern PASTED =
            Pattern.compile("^[\\p{Z}\\p{C}\\p{Pi}\\p{Pf}\u201e]|[\\p{Z}\\p{C}\\p{Pi}\\p{Pf}]\\z");

    /** The most ACLs that one command or file may name. Each ACL takes some kilobytes while it is compared, reviewed and journaled. */
    public static final long MAX_ACLS = Runtime.getRuntime().maxMemory() / 8192;

    /** An ACL with longer texts counts once for each such length, because each step copies its texts. */
    private static final int USUAL_CHARS = 256;

    /** Returns how many usual ACLs these ACLs count for. */
    public static long weight(Collection<AclBindingFilter> acls) {
        return acls.stream()
                .mapToLong(acl -> weight(
                        acl.entryFilter().principal(),
                        acl.patternFilter().name(),
                        acl.entryFilter().host()))
                .sum();
    }

    private static int weight(String principal, String resource, String host) {
        return 1 + (principal.length() + resource.length() + host.length()) / USUAL_CHARS;
    }

    /** Refuses more than {@link #MAX_ACLS}. */
    public static void requireRoomFor(long count) {
        require(
                count <= MAX_ACLS,
                "acls=" + count + " are too many for this node's heap: limit=" + MAX_ACLS
                        + ", where an ACL counts once for each " + USUAL_CHARS
                        + " characters; name resources by their prefix and hosts by their range, or raise -Xmx");
    }

    /** The ACLs to add. One that could never match a request is refused. */
    public List<AclBinding> toAdd() {
        String principal = words.word(0);
        checkPrincipal(principal);
        hosts().forEach(host -> require(
                Hosts.within(host).isPresent(),
                "host=" + host + " must be an IP address, a range such as 10.0.0.0/8, or *"));
        List<ResourceType> types =
                resources().stream().map(ResourcePattern::resourceType).toList();
        require(
                !operations().contains("producer") || types.contains(ResourceType.TOPIC),
                "operation=producer needs a topic:NAME");
        require(
                !operations().contains("consumer")
                        || types.containsAll(List.of(ResourceType.TOPIC, ResourceType.GROUP)),
                "operation=consumer needs a topic:NAME and a group:NAME; for one of them, use READ");
        resources().forEach(AclWords::checkName);
        return named().stream().map(AclWords::binding).toList();
    }

    /** A filter for each ACL. They are not checked further, so that another tool's mistake can be removed. */
    public List<AclBindingFilter> named() {
        AclPermissionType permission = words.has("--deny") ? AclPermissionType.DENY : AclPermissionType.ALLOW;
        Set<ResourcePattern> resources = new LinkedHashSet<>(resources());
        Set<String> hosts = new LinkedHashSet<>(hosts());
        Map<ResourceType, Set<AclOperation>> operations = new EnumMap<>(ResourceType.class);
        resources.forEach(
                one -> operations.computeIfAbsent(one.resourceType(), type -> new LinkedHashSet<>(operationsOn(type))));
        requireRoomFor(resources.stream()
                        .mapToLong(one -> operations
                                .getOrDefault(one.resourceType(), Set.of())
                                .size())
                        .sum()
                * hosts.size());
        List<AclBindingFilter> all = new ArrayList<>();
        for (ResourcePattern resource : resources) {
            for (AclOperation operation : operations.getOrDefault(resource.resourceType(), Set.of())) {
                hosts.forEach(host -> all.add(new AclBindingFilter(
                        resource.toFilter(),
                        new AccessControlEntryFilter(words.word(0), host, operation, permission))));
            }
        }
        requireRoomFor(weight(all));
        return List.copyOf(all);
    }

    private static AclBinding binding(AclBindingFilter filter) {
        ResourcePatternFilter on = filter.patternFilter();
        AccessControlEntryFilter entry = filter.entryFilter();
        Set<AclOperation> known = new TreeSet<>(AclEntry.supportedOperations(on.resourceType()));
        known.add(AclOperation.ALL);
        require(
                known.contains(entry.operation()),
                "operation=" + entry.operation() + " must be one of " + known + " for resource=" + on.resourceType());
        return new AclBinding(
                new ResourcePattern(on.resourceType(), on.name(), on.patternType()),
                new AccessControlEntry(entry.principal(), entry.host(), entry.operation(), entry.permissionType()));
    }

    /** Whether {@link #toAdd} accepts this principal and this resource. */
    public static boolean canName(String principal, ResourceType type, String name) {
        try {
            checkPrincipal(principal);
            checkName(new ResourcePattern(type, name, PatternType.LITERAL));
            return true;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    private static void checkPrincipal(String principal) {
        require(
                principal.matches("[^:\\s]+:.+") && !principal.matches("(user|USER):.*"),
                "principal=" + principal + " must have its type, as in User:alice; User:* is everyone");
        requirePlain("principal=" + principal, principal);
        requirePlain("principal=" + principal, principal.substring(principal.indexOf(':') + 1));
    }

    private static void checkName(ResourcePattern resource) {
        String name = resource.name();
        if (name.equals(ResourcePattern.WILDCARD_RESOURCE) && resource.patternType() == PatternType.LITERAL) {
            return;
        }
        require(!name.isEmpty(), "resource=" + resource.resourceType() + " needs a name after the colon, or * for all");
        requirePlain("name=" + name, name);
        require(
                !name.endsWith("*"),
                "name=" + name + " is no pattern; give a prefix without * and --prefixed, or * alone for all");
        require(
                resource.resourceType() != ResourceType.TOPIC || name.matches(Topic.LEGAL_CHARS + "+"),
                "name=" + name + " can fit no topic: a name has only letters, digits, '.', '_' and '-'");
    }

    private static void requirePlain(String shown, String name) {
        Matcher found = PASTED.matcher(name);
        if (found.find()) {
            throw new IllegalArgumentException(
                    "%s would match nothing, because it has the character U+%04X at one end of a name; delete that"
                            .formatted(Printable.of(shown), found.group().codePointAt(0)));
        }
    }

    private List<ResourcePattern> resources() {
        return words.from(2).stream()
                .map(AclCheck::resource)
                .map(one -> new ResourcePattern(
                        one.resourceType(),
                        one.name(),
                        words.has("--prefixed") && one.resourceType() != ResourceType.CLUSTER
                                ? PatternType.PREFIXED
                                : PatternType.LITERAL))
                .toList();
    }

    private List<String> hosts() {
        return words.has("--host")
                ? words.values("--host").stream().map(AclHosts::canonical).toList()
                : List.of(AclEntry.WILDCARD_HOST);
    }

    private List<String> operations() {
        return Stream.of(words.word(1).toLowerCase(Locale.ROOT).split(",", -1))
                .map(String::strip)
                .toList();
    }

    private List<AclOperation> operationsOn(ResourceType type) {
        List<AclOperation> all = new ArrayList<>();
        for (String word : operations()) {
            Map<ResourceType, List<AclOperation>> role = ROLES.get(word);
            require(
                    role == null || !words.has("--deny"),
                    "operation=" + word + " cannot be denied; deny WRITE or READ");
            all.addAll(role == null ? List.of(operation(word)) : role.getOrDefault(type, List.of()));
        }
        require(!all.isEmpty(), "operation=" + words.word(1) + " needs no resource=" + type + "; leave it out");
        return all;
    }

    /** Takes both DESCRIBE_CONFIGS and the DescribeConfigs of Kafka's tool. */
    private static AclOperation operation(String word) {
        return Stream.of(AclOperation.values())
                .filter(one -> !one.isUnknown() && one.name().replace("_", "").equalsIgnoreCase(word.replace("_", "")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("operation=" + word
                        + " must be producer, consumer, or an operation such as READ, WRITE or ALL"));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
