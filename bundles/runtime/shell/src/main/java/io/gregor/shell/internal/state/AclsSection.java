package io.gregor.shell.internal.state;

import io.gregor.api.shell.StateStep;
import io.gregor.api.shell.StateValue;
import io.gregor.shared.security.AclHosts;
import io.gregor.shell.internal.acl.AclWords;
import io.gregor.shell.internal.command.Syntax;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.security.authorizer.AclEntry;

/**
 * The ACLs. An entry of the file has the arguments of {@code acl:add}. Immutable.
 *
 * @param present empty without an authorizer
 * @param syntax that of {@code acl:add}
 * @param user the principal who applies the file, if ACLs decide what it may do
 */
record AclsSection(Optional<Supplier<Set<AclBinding>>> present, Syntax syntax, Optional<String> user)
        implements Section {
    private static final String PRINCIPAL = "principal";
    private static final String OPERATION = "operation";
    private static final String RESOURCE = "resource";
    private static final String HOST = "host";
    private static final String PREFIXED = "prefixed";
    private static final String DENY = "deny";
    private static final int RESOURCES_OF_A_COMMAND = 100;

    /** What the ACLs of one command have in common. */
    private record Who(String principal, boolean denies, String host, boolean isPrefixed) {
        static final Comparator<Who> ORDER = Comparator.comparing(Who::principal)
                .thenComparing(Who::denies)
                .thenComparing(Who::host)
                .thenComparing(Who::isPrefixed);
    }

    @Override
    public String name() {
        return "acls";
    }

    @Override
    public Optional<AclOperation> right() {
        return Optional.of(AclOperation.DESCRIBE);
    }

    /** Another tool may have spelled an address in another way than the commands do. */
    private Set<AclBindingFilter> stored() {
        return present.map(Supplier::get).orElse(Set.of()).stream()
                .map(acl -> new AclBindingFilter(
                        acl.pattern().toFilter(),
                        new AccessControlEntryFilter(
                                acl.entry().principal(),
                                AclHosts.canonical(acl.entry().host()),
                                acl.entry().operation(),
                                acl.entry().permissionType())))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns the operations on each resource. */
    private static SortedMap<Who, SortedMap<String, SortedSet<String>>> grouped(Collection<AclBindingFilter> acls) {
        SortedMap<Who, SortedMap<String, SortedSet<String>>> all = new TreeMap<>(Who.ORDER);
        for (AclBindingFilter acl : acls) {
            AccessControlEntryFilter entry = acl.entryFilter();
            ResourcePatternFilter on = acl.patternFilter();
            Who who = new Who(
                    entry.principal(),
                    entry.permissionType() == AclPermissionType.DENY,
                    entry.host(),
                    on.patternType() == PatternType.PREFIXED);
            String resource = on.resourceType().name().toLowerCase(Locale.ROOT)
                    + (on.resourceType() == ResourceType.CLUSTER ? "" : ":" + on.name());
            all.computeIfAbsent(who, first -> new TreeMap<>())
                    .computeIfAbsent(resource, first -> new TreeSet<>())
                    .add(entry.operation().name());
        }
        return all;
    }

    @Override
    public Object export(Consumer<String> notes) {
        List<Object> entries = new ArrayList<>();
        grouped(stored())
                .forEach((who, resources) -> resources.forEach((resource, operations) -> {
                    Map<String, Object> entry = new LinkedHashMap<>();
                    entry.put(PRINCIPAL, who.principal());
                    entry.put(OPERATION, operations.size() == 1 ? operations.first() : operations);
                    entry.put(RESOURCE, resource);
                    entry.put(PREFIXED, who.isPrefixed());
                    entry.put(DENY, who.denies());
                    entry.values().removeIf(Boolean.FALSE::equals);
                    if (!who.host().equals(AclEntry.WILDCARD_HOST)) {
                        entry.put(HOST, who.host());
                    }
                    entries.add(entry);
                }));
        return entries;
    }

    @Override
    public void compare(FileValue wanted, Plan plan) {
        if (present.isEmpty() && !wanted.items().isEmpty()) {
            throw wanted.wrong("the node has no authorizer, so no ACL would apply; set authorizer.class.name");
        }
        Set<AclBindingFilter> stored = stored();
        Set<AclBindingFilter> named = new HashSet<>();
        for (FileValue entry : wanted.items()) {
            named.addAll(read(entry, stored));
        }
        add("acl:add", named.stream().filter(acl -> !stored.contains(acl)).toList(), wanted, plan);
        if (plan.prunes()) {
            add(
                    "acl:remove",
                    stored.stream().filter(acl -> !named.contains(acl)).toList(),
                    wanted,
                    plan);
        }
    }

    /** Returns the ACLs of an entry. One that exists already passes even if {@code acl:add} would refuse it. */
    private List<AclBindingFilter> read(FileValue entry, Set<AclBindingFilter> stored) {
        entry.only(List.of(PRINCIPAL, OPERATION, RESOURCE, HOST, PREFIXED, DENY));
        for (String key : List.of(PRINCIPAL, OPERATION, RESOURCE)) {
            if (entry.get(key).isEmpty()) {
                throw entry.wrong("the entry lacks its " + key);
            }
        }
        List<String> hosts = entry.get(HOST).map(StateValue::texts).orElse(List.of(AclEntry.WILDCARD_HOST));
        if (hosts.isEmpty()) {
            throw entry.child(HOST).wrong("it must name an address; leave it out for all");
        }
        Who who = new Who(
                entry.child(PRINCIPAL).text(),
                entry.get(DENY).filter(StateValue::isTrue).isPresent(),
                AclEntry.WILDCARD_HOST,
                entry.get(PREFIXED).filter(StateValue::isTrue).isPresent());
        StateStep command = command(
                        "acl:add",
                        who,
                        entry.child(OPERATION).texts(),
                        entry.child(RESOURCE).texts())
                .with("--" + HOST, hosts);
        try {
            AclWords words = new AclWords(syntax.read(command.words().toArray(String[]::new)));
            List<AclBindingFilter> acls = words.named();
            if (!stored.containsAll(acls)) {
                words.toAdd();
            }
            return acls;
        } catch (IllegalArgumentException refused) {
            throw entry.wrong(String.valueOf(refused.getMessage()));
        }
    }

    private static StateStep command(String name, Who who, Collection<String> operations, List<String> resources) {
        return StateStep.of(
                        name,
                        Stream.concat(Stream.of(who.principal(), String.join(",", operations)), resources.stream())
                                .toArray(String[]::new))
                .with("--" + PREFIXED, who.isPrefixed())
                .with("--" + DENY, who.denies())
                .with("--" + HOST, who.host().equals(AclEntry.WILDCARD_HOST) ? List.of() : List.of(who.host()));
    }

    /** Adds the steps for these ACLs. Those that take rights from the applying user come last, so that the others still run. */
    private void add(String name, List<AclBindingFilter> acls, FileValue origin, Plan plan) {
        Map<Boolean, List<AclBindingFilter>> byLockOut =
                acls.stream().collect(Collectors.partitioningBy(acl -> mayLockOut(name.equals("acl:add"), acl)));
        steps(name, byLockOut.getOrDefault(false, List.of()), origin, plan).forEach(plan::add);
        steps(name, byLockOut.getOrDefault(true, List.of()), origin, plan).stream()
                .sorted(Comparator.comparing(step -> step.command().arguments().contains("cluster")))
                .map(step -> new Step(
                                Stage.OWN_RIGHTS,
                                step.command()
                                        .losing("principal=" + user.orElse("")
                                                + " applies this file, and may not be allowed to apply the next one"),
                                origin)
                        .tentativeIf(true))
                .forEach(plan::add);
    }

    private boolean mayLockOut(boolean adds, AclBindingFilter acl) {
        String principal = acl.entryFilter().principal();
        boolean isOfAll = principal.equals(AclEntry.WILDCARD_PRINCIPAL_STRING)
                && acl.patternFilter().resourceType() == ResourceType.CLUSTER;
        return user.filter(own -> isOfAll || own.equals(principal)).isPresent()
                && adds == (acl.entryFilter().permissionType() == AclPermissionType.DENY);
    }

    /** A denial is the first to come, and the last to go. */
    private static List<Step> steps(String name, List<AclBindingFilter> acls, FileValue origin, Plan plan) {
        boolean adds = name.equals("acl:add");
        List<Step> steps = new ArrayList<>();
        grouped(acls).forEach((who, resources) -> {
            Map<Set<String>, List<String>> byOperations = new LinkedHashMap<>();
            resources.forEach((resource, operations) -> byOperations
                    .computeIfAbsent(operations, first -> new ArrayList<>())
                    .add(resource));
            Stage added = who.denies() ? Stage.DENIALS : Stage.GRANTS;
            Stage removed = who.denies() ? Stage.RULE_REMOVALS : Stage.REVOCATIONS;
            byOperations.forEach((operations, all) -> {
                for (int from = 0; from < all.size(); from += RESOURCES_OF_A_COMMAND) {
                    StateStep command = command(
                                    name,
                                    who,
                                    operations,
                                    all.subList(from, Math.min(all.size(), from + RESOURCES_OF_A_COMMAND)))
                            .with("--force", plan.forces())
                            .losing(
                                    !adds && who.denies()
                                            ? "principal=" + who.principal() + " is no longer denied that"
                                            : "");
                    steps.add(new Step(adds ? added : removed, command, origin)
                            .tentativeIf(!adds && plan.has(Stage.GRANTS)));
                }
            });
        });
        return steps;
    }
}
