package io.gregor.node.internal.change;

import io.gregor.internal.node.NodeConfig;
import io.gregor.node.internal.config.ClusterSecretRule;
import io.gregor.node.internal.config.ConfigParser;
import io.gregor.node.internal.config.FileChanges;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.config.KnownKeys;
import io.gregor.node.internal.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.AbstractConfig;

/**
 * Merges static and dynamic values into one configuration. From lowest to highest precedence: defaults, file,
 * overrides, dynamic cluster defaults, dynamic values of this node. Owned by the reconfiguration thread.
 */
final class ConfigLayers {
    private static final String PROVIDERS = AbstractConfig.CONFIG_PROVIDERS_CONFIG;

    private final NodeConfig start;
    private Settings file;
    /** The parsed form of {@link #file}. Any thread may read it. */
    private volatile NodeConfig fixed;

    private StoredValues lastRead = StoredValues.NONE;
    private NodeConfig last;

    /** The resolved settings of {@link #last}. */
    private Settings lastResolved;

    /** The resolved settings in effect. */
    private Settings inEffect;

    /** The keys that keep a value in effect because their references no longer resolve, each with the reason. */
    private Map<String, String> lastUnresolved = Map.of();

    private volatile List<String> warnings = List.of();

    /**
     * Uses the static configuration as the bottom layer.
     *
     * @param start the parsed form of {@code file}
     */
    ConfigLayers(Settings file, NodeConfig start) {
        this.file = file;
        this.start = start;
        this.fixed = start;
        this.last = start;
        this.lastResolved = file;
        this.inEffect = file;
    }

    /** Returns the static configuration that the node started with. */
    NodeConfig start() {
        return start;
    }

    /** Returns the static configuration as it was last reloaded. */
    NodeConfig fixed() {
        return fixed;
    }

    Settings file() {
        return file;
    }

    /** Replaces the bottom layer with these settings and their parsed form. */
    void file(Settings next, NodeConfig parsed) {
        file = next;
        fixed = parsed;
        lookUpAgain();
    }

    /** Returns the merged, unparsed values, each with its origin. */
    Settings settings(StoredValues stored) {
        return file.underStored(stored.cluster(), stored.node());
    }

    /** Whether a change of this key takes effect by merging alone, without a part. */
    static boolean owns(String key) {
        return key.equals(PROVIDERS);
    }

    /**
     * The configuration with these dynamic values, checked as a whole.
     *
     * @throws InvalidSettingsException with key, value, and what would be right
     */
    NodeConfig read(StoredValues stored) {
        return stored.equals(lastRead) ? last : readAfresh(stored, key -> false);
    }

    /** As {@link #read}, for the values that the parts have now. */
    NodeConfig putIntoEffect(StoredValues applied) {
        NodeConfig config = read(applied);
        inEffect = lastResolved;
        warnings = lastUnresolved.values().stream()
                .map(reason ->
                        "a stored reference keeps its earlier value until the node stops; correct it and run gregor reload: "
                                + reason)
                .toList();
        return config;
    }

    /** Returns a line for each reference in effect that did not resolve at the last change. Any thread. */
    List<String> warnings() {
        return warnings;
    }

    /**
     * As {@link #read}, and asks the config providers again. A reference in effect that no longer resolves keeps its value,
     * so that one missing file does not block every other change.
     *
     * @param mustResolve the keys that are refused instead
     */
    NodeConfig readAfresh(StoredValues stored, Predicate<String> mustResolve) {
        if (stored.equals(StoredValues.NONE)) {
            lookUpAgain();
            return fixed;
        }
        Settings typed = settings(stored);
        Settings resolved = typed;
        try {
            Map<String, String> unresolved = new TreeMap<>();
            resolved = resolve(typed, mustResolve, unresolved);
            ClusterSecretRule.check(resolved, stored.keys(), start);
            last = ConfigParser.readAgain(resolved, start.home());
            lastRead = stored;
            lastResolved = resolved;
            lastUnresolved = unresolved;
            return last;
        } catch (InvalidSettingsException refused) {
            throw new InvalidSettingsException(resolved.secrets().hiddenIn(String.valueOf(refused.getMessage())));
        } catch (RuntimeException | LinkageError fault) {
            // Kafka parses some values only when they are used, and its exceptions need not name the key.
            String suspects = stored.differing(lastRead).stream()
                    .filter(stored::has)
                    .map(key -> typed.assignment(key, ""))
                    .collect(Collectors.joining(" "));
            throw new InvalidSettingsException(resolved.secrets()
                    .hiddenIn("invalid dynamic value: " + suspects + " reason=" + fault.getMessage()));
        }
    }

    private Settings resolve(Settings typed, Predicate<String> mustResolve, Map<String, String> unresolved) {
        try {
            return typed.provided();
        } catch (InvalidSettingsException refused) {
            String key = refused.key().filter(mustResolve.negate()).orElseThrow(() -> refused);
            unresolved.put(key, typed.secrets().hiddenIn(String.valueOf(refused.getMessage())));
            return resolve(typed.providedAsIn(inEffect, key).orElseThrow(() -> refused), mustResolve, unresolved);
        }
    }

    /** Drops the cached configuration, so that the next read asks the config providers again. */
    void lookUpAgain() {
        lastRead = StoredValues.NONE;
        last = fixed;
        lastResolved = file;
        lastUnresolved = Map.of();
    }

    /** Returns the keys whose effective values differ, including keys of single listeners and of plugins. */
    static Set<String> differing(NodeConfig one, NodeConfig other) {
        if (one == other) {
            return Set.of();
        }
        Set<String> keys =
                FileChanges.differing(one.values().originals(), other.values().originals());
        keys.removeAll(KnownKeys.DEFINITION.names());
        keys.addAll(FileChanges.differing(one.values().values(), other.values().values()));
        return keys;
    }
}
