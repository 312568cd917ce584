package io.gregor.shell.internal.config;

import io.gregor.internal.change.LiveConfig.Proposal;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.internal.node.NodeConfig;
import io.gregor.shared.keys.ListenerKey;
import io.gregor.shared.keys.ListenerOption;
import io.gregor.shared.listener.LayoutChange;
import io.gregor.shared.secrets.SecretKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a change does anything, so that none is called applied that does not. Immutable.
 *
 * @param before the settings before the change
 */
public record ChangeEffect(Proposal proposal, CurrentSettings before) {
    private static final String NOT_OF_LISTENER = "a listener has no such key, unless its plugin reads it";

    /**
     * Whether all values are stored and applied already. A dry run does not tell that of a secret, which could be
     * guessed that way.
     */
    public boolean isNone(Map<String, String> notApplied) {
        return proposal.values().entrySet().stream()
                .allMatch(one -> Objects.equals(before.stored(proposal.scope()).get(one.getKey()), one.getValue())
                        && !notApplied.containsKey(one.getKey())
                        && !isReadAgain(one.getKey(), one.getValue())
                        && (!proposal.isDryRun() || SecretKeys.isKnownAsPublic(one.getKey())));
    }

    /** Returns the effect of a node's change in the keys that its listeners are expanded into. */
    public ChangeEffect inKafkasKeys(LayoutChange change) {
        return proposal.scope() == Scope.CLUSTER
                ? this
                : new ChangeEffect(
                        new Proposal(
                                proposal.who(),
                                proposal.source(),
                                Scope.NODE,
                                change.inKafkasKeys(),
                                proposal.isDryRun()),
                        before);
    }

    /** What follows "change N" once it is stored. */
    public String verdict(NodeConfig after, Map<String, String> notApplied) {
        Map<String, String> idle = new TreeMap<>(notApplied);
        List<String> passed = new ArrayList<>();
        proposal.values().keySet().stream()
                .filter(key -> ListenerKey.of(key).isPresent() && !ListenerOption.isDefined(ListenerKey.bare(key)))
                .forEach(key -> ListenerKeys.pluginPart(
                                after, ListenerKey.of(key).orElseThrow().prefix())
                        .ifPresentOrElse(
                                part -> passed.add(
                                        "key=" + key + (proposal.values().get(key) == null ? " is no longer" : " is")
                                                + " passed to " + part),
                                () -> idle.putIfAbsent(key, NOT_OF_LISTENER)));
        idle.keySet().removeIf(key -> proposal.values().get(key) == null);
        if (!idle.isEmpty()) {
            return (idle.size() < proposal.values().size()
                            ? "applied in part; stored without effect on this node: "
                            : "is stored, but has no effect on this node: ")
                    + idle.entrySet().stream()
                            .map(one -> "key=" + one.getKey() + " (" + one.getValue() + ")")
                            .collect(Collectors.joining(", "));
        }
        if (!passed.isEmpty()) {
            return "applied; " + String.join(", ", passed) + ", for new connections";
        }
        boolean isSame = proposal.scope() == Scope.NODE
                && proposal.values().entrySet().stream()
                        .allMatch(one -> !isReadAgain(one.getKey(), one.getValue())
                                && Objects.equals(value(before.now(), one.getKey()), value(after, one.getKey())));
        return isSame ? "is stored, and the values in effect are unchanged" : "applied";
    }

    /** Setting such a value again reads a key store, a keytab or a config provider again. */
    private static boolean isReadAgain(String key, @Nullable String value) {
        return value != null
                && (value.contains("${")
                        || ListenerKey.of(key)
                                .filter(own -> ListenerOption.of(own.setting()).isOfConnections())
                                .isPresent());
    }

    /** The value in a configuration. A listener without its own has that of all listeners. */
    static @Nullable String value(NodeConfig config, String key) {
        Map<String, Object> given = config.values().originals();
        Object typed = given.getOrDefault(key, given.get(ListenerKey.bare(key)));
        return typed != null
                ? typed.toString()
                : ConfigDef.convertToString(
                        config.values().values().get(ListenerKey.bare(key)),
                        config.values().typeOf(ListenerKey.bare(key)));
    }
}
