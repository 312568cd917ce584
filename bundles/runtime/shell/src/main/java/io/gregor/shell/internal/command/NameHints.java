package io.gregor.shell.internal.command;

import static java.util.Map.entry;

import io.gregor.shared.spelling.EditDistance;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the command that an unknown name may mean. Only a synonym leads to one that removes or undoes something,
 * and never a similar spelling. Immutable.
 *
 * @param names the commands that exist
 */
record NameHints(Collection<String> names) {
    private static final int FARTHEST = 3;

    /** A command that changes something is suggested only for a slip of the finger. */
    private static final int FARTHEST_CHANGE = 2;

    private static final Pattern READS = Pattern.compile(
            ".*:(list|show|status|lag|read|search|explain|partitions|settings|offsets|members|top|test|help|lb|headers|info)");
    private static final Pattern ADDS = Pattern.compile(".*:(add|create|set|write|enable|try|threads|level)");

    /** The words of Karaf, of Kafka's tools and of kcat, in the order in which they are tried. */
    private static final List<Map.Entry<String, String>> FOREIGN = List.of(
            entry("bundle:diag|diag", "plugin:show"),
            entry("bundle:headers", "felix:headers"),
            entry("bundle:start", "felix:start"),
            entry("bundle:(stop|restart)", "felix:stop"),
            entry("bundle:refresh", "felix:refresh"),
            entry("bundle:resolve", "felix:resolve"),
            entry("bundle:find-class", "felix:which"),
            entry("(bundle|feature|kar):(install|update)|bundle:watch", "plugin:rollout"),
            entry("(bundle|feature|kar):uninstall", "plugin:remove"),
            entry("bundle:(services|capabilities|requirements)|package:.*|service:.*", "felix:inspect"),
            entry("bundle:.*|la", "felix:lb"),
            entry("(feature|kar):.*", "plugin:list"),
            entry("scr:(components|details)", "scr:list"),
            entry("log:(set|get|list)", "log:level"),
            entry("log:(display|tail|exception-display)", "felix:log"),
            entry("config:(edit|update|property-(set|append))", "config:set"),
            entry("config:(property-)?delete", "config:unset"),
            entry("config:property-(get|list)", "config:show"),
            entry("(shell|system):(info|version|name)", "node:show"),
            entry("(cluster|broker|node)s?:(health|state|check)|(brokers?:)?(status|health)", "cluster:status"),
            entry(
                    "(broker|node|cluster|controller|quorum|metadata-quorum|metadata)s?(:(list|ls|describe|info|show|status))?",
                    "node:list"),
            entry(
                    "topics?:(describe|show|info|get|offsets|size)|partitions?(:(list|describe))?|get-offsets",
                    "topic:partitions"),
            entry("topics?:configs?", "topic:settings"),
            entry("topics?:(alter|update|edit)", "topic:set"),
            entry("topics?:(add|new)", "topic:create"),
            entry("(topics?:)?(consume|tail|cat)|console-consumer", "topic:read"),
            entry("(topics?:)?(produce|send)|console-producer", "topic:write"),
            entry(
                    "(consumer-)?(group|consumer)s?:(describe|show|info|get|reset-offsets)|offsets?(:.*)?",
                    "group:offsets"),
            entry("consumer(-group)?s?:lag", "group:lag"),
            entry("consumer(-group)?s?(:.*)?", "group:list"),
            entry("configs?(:(describe|get|list))?|brokers?:configs?", "config:show"),
            entry("(config|broker)s?:alter", "config:set"),
            entry("(client|producer)s?(:(list|describe))?", "connection:list"),
            entry("(log-?dir|disk)s?(:.*)?", "log-dir:list"),
            entry("reassign(-partitions)?(:.*)?|partitions?:reassign", "reassignment:list"),
            entry("(leader(-election)?|isr)(:.*)?", "replica:list"),
            entry("brokers?:.*", "node:list"),
            entry("acls?:(create|grant)", "acl:add"),
            entry("acls?:(delete|revoke)", "acl:remove"),
            entry("quotas?:alter", "quota:set"),
            entry("quotas?:(delete|remove)", "quota:unset"),
            entry("transforms?:(delete|remove)", "transform:unset"),
            entry("changes?:(rollback|revert)", "change:undo"),
            entry("(journal|history)(:.*)?|(.*:)?(rollback|revert)", "change:list"));

    /** Returns the command for a word of Karaf or Kafka, or else one with a similar spelling, or with the same scope or function. */
    Optional<String> nearest(String name) {
        String typed = name.toLowerCase(Locale.ROOT).replaceAll("^kafka-|\\.sh$", "");
        Comparator<String> bySpelling = Comparator.comparingInt(one -> EditDistance.between(typed, one));
        return FOREIGN.stream()
                .filter(word -> typed.matches(word.getKey()))
                .map(Map.Entry::getValue)
                .filter(names::contains)
                .findFirst()
                .or(() -> names.stream().min(bySpelling).filter(one -> isSlip(typed, one)))
                .or(() -> names.stream()
                        .filter(READS.asMatchPredicate())
                        .filter(one -> shares(typed, one))
                        .min(Comparator.comparing((String one) -> !typed.startsWith(one.split(":", 2)[0]))
                                .thenComparing(one -> !one.endsWith(":list"))
                                .thenComparing(bySpelling)));
    }

    private static boolean isSlip(String typed, String name) {
        int distance = EditDistance.between(typed, name);
        return (READS.matcher(name).matches() && distance <= FARTHEST)
                || (ADDS.matcher(name).matches() && distance <= FARTHEST_CHANGE && !typed.endsWith(":get"));
    }

    private static boolean shares(String typed, String name) {
        List<String> parts = List.of(name.split(":", 2));
        return Stream.of(typed.split(":", 2))
                .anyMatch(word -> parts.stream().anyMatch(part -> part.equals(word) || (part + "s").equals(word)));
    }
}
