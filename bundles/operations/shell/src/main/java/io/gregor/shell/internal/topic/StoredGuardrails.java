package io.gregor.shell.internal.topic;

import io.gregor.rules.ClientSelector;
import io.gregor.rules.Names;
import io.gregor.rules.RuleJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.utils.Utils;

/**
 * The guard rails in the settings. The plugin's filter sees only the broker behind a command, and no dry run, so
 * the shell applies the stored rules to its caller. Immutable.
 *
 * @param settings the node's settings that a running part owns
 */
record StoredGuardrails(Map<String, ?> settings) {
    /** A rule under the later prefix replaces its namesake, as in the plugin. */
    private static final List<String> PREFIXES = List.of("guardrails.v2.", "guardrails.rule.");

    /**
     * The name of an enforced rule whose check matches a pattern. The node's own user has no principal, and the client id
     * is the caller's source.
     */
    Optional<String> refusing(String checks, String principal, String clientId, String topic) {
        Map<String, RuleJson> rules = new TreeMap<>();
        for (String prefix : PREFIXES) {
            Utils.entriesWithPrefix(settings, prefix)
                    .forEach((name, json) -> rules.put(name, RuleJson.parse(json.toString())));
        }
        rules.values()
                .removeIf(rule -> !isEnforcedOn(rule, checks, topic)
                        || !ClientSelector.of(rule).selects(principal, clientId));
        return rules.keySet().stream().findFirst();
    }

    private static boolean isEnforcedOn(RuleJson rule, String checks, String topic) {
        return rule.text("check", "").matches("(?is)(" + checks + ")(=.*)?")
                && rule.text("mode", "").equalsIgnoreCase("refuse")
                && new Names(rule.texts("software")).admit("")
                && Names.ofTopics(rule.texts("topic")).admit(topic)
                && !Names.ofTopics(rule.texts("except-topic")).has(topic);
    }
}
