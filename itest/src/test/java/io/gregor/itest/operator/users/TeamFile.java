package io.gregor.itest.operator.users;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A team's state file, and the model of what it lets each user read. Owned by the test thread.
 *
 * @param topics the masks of each topic, by the rule's name
 */
public record TeamFile(SortedMap<String, SortedMap<String, Mask>> topics, Set<Acl> acls) {
    /** The file's scope. An ACL on this name is prefixed. */
    public static final String PREFIX = "team.";

    /** A rule on read. An empty {@code except} exempts nobody. */
    public record Mask(List<String> fields, String except) {
        boolean hides(String user, String field) {
            return fields.contains(field) && !except.equals(user);
        }

        Map<String, Object> content() {
            List<String> paths = fields.stream().map("value."::concat).toList();
            return except.isEmpty() ? Map.of("mask", paths) : Map.of("mask", paths, "except", "User:" + except);
        }
    }

    /** An ACL for READ, on a topic or on {@link #PREFIX}. */
    public record Acl(String user, String name, boolean denies) {
        Map<String, Object> content() {
            return Map.of(
                    "principal",
                    "User:" + user,
                    "operation",
                    "READ",
                    "resource",
                    "topic:" + name,
                    "prefixed",
                    String.valueOf(name.equals(PREFIX)),
                    "deny",
                    String.valueOf(denies));
        }
    }

    public static TeamFile empty() {
        return new TeamFile(new TreeMap<>(), new LinkedHashSet<>());
    }

    public TeamFile copy() {
        TeamFile copy = empty();
        topics.forEach((topic, masks) -> copy.topics.put(topic, new TreeMap<>(masks)));
        copy.acls.addAll(acls);
        return copy;
    }

    public boolean mayRead(String user, String topic) {
        List<Acl> own = acls.stream()
                .filter(acl -> acl.user().equals(user) && List.of(topic, PREFIX).contains(acl.name()))
                .toList();
        return !own.isEmpty() && own.stream().noneMatch(Acl::denies);
    }

    /** Returns each field that a user may see, in the words of {@link Readers#sight}. */
    public Set<String> allowed() {
        Set<String> sights = new TreeSet<>();
        topics.forEach((topic, masks) -> Readers.USERS.stream()
                .filter(user -> mayRead(user, topic))
                .forEach(user -> Readers.FIELDS.stream()
                        .filter(field -> masks.values().stream().noneMatch(mask -> mask.hides(user, field)))
                        .forEach(field -> sights.add(Readers.sight(user, topic, field)))));
        return sights;
    }

    /** Returns the most commands that lead here from an earlier file. A new topic is created, masked and opened. */
    public int commandsSince(TeamFile old) {
        int ofTopics = topics.keySet().stream()
                .filter(topic -> !topics.get(topic).equals(old.topics.get(topic)))
                .mapToInt(topic -> old.topics.containsKey(topic) ? 1 : 3)
                .sum();
        long kept = acls.stream().filter(old.acls::contains).count();
        return Math.toIntExact(ofTopics + acls.size() + old.acls.size() - 2 * kept);
    }

    /** Returns what the file says, with these contracts by their topics. */
    public Map<String, Object> content(Map<String, Object> contracts) {
        Map<String, Object> described = new TreeMap<>();
        topics.forEach((topic, masks) -> {
            Map<String, Object> rules = new TreeMap<>();
            masks.forEach((name, mask) -> rules.put(name, mask.content()));
            Map<String, Object> keys =
                    new TreeMap<>(Map.of("partitions", "1", "replication-factor", "1", "transforms", rules));
            keys.compute("contract", (key, none) -> contracts.get(topic));
            described.put(topic, keys);
        });
        return Map.of(
                "scope", Map.of("prefix", List.of(PREFIX)),
                "topics", described,
                "acls", acls.stream().map(Acl::content).toList());
    }
}
