package io.gregor.node.internal.change;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.resident.node.LiveConfigState;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shared.secrets.SecretValues;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One {@link NodeReconfigurable} and the dynamic values that it has committed. Owned by the reconfiguration thread. */
final class ReconfigurablePart {
    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.node.internal.LivePart");

    private final NodeReconfigurable part;
    private final ConfigLayers layers;
    private StoredValues committed = StoredValues.NONE;
    private NodeConfig config;

    ReconfigurablePart(NodeReconfigurable part, ConfigLayers layers) {
        this.part = part;
        this.layers = layers;
        this.config = layers.start();
    }

    /** Sets the values of a part that does not have those of the node's start. */
    void inherit(LiveConfigState.Part has) {
        committed = StoredValues.of(has.committed());
        config = has.config();
    }

    /** Notes the part's values for a successor. */
    void leave(Map<NodeReconfigurable, LiveConfigState.Part> all) {
        all.put(part, new LiveConfigState.Part(committed.state(), config));
    }

    boolean is(NodeReconfigurable other) {
        return part == other;
    }

    boolean owns(String key) {
        return part.owns(key);
    }

    StoredValues committed() {
        return committed;
    }

    /**
     * Prepares these dynamic values.
     *
     * @param setAgain keys to treat as changed even with the same value, if the part reloads a file for them
     * @throws InvalidSettingsException if the values are not valid together
     * @throws ConfigException if the part refuses them
     */
    Prepared prepare(StoredValues wanted, Set<String> setAgain, boolean isReplay) {
        part.beforeAnyChange();
        NodeConfig after = layers.read(wanted);
        Set<String> keys = new TreeSet<>(ConfigLayers.differing(config, after));
        setAgain.stream().filter(part::isReloadable).forEach(keys::add);
        keys.removeIf(key -> !part.owns(key));
        if (keys.isEmpty()) {
            return new Prepared(keys, wanted, after, PreparedChange.of(() -> {}));
        }
        try {
            return new Prepared(keys, wanted, after, part.prepare(new ConfigChange(config, after, keys, isReplay)));
        } catch (ConfigException refused) {
            refuseIfProvided(wanted, keys, after);
            throw new ConfigException(secrets(after).hiddenIn(String.valueOf(refused.getMessage())));
        } catch (RuntimeException | LinkageError fault) {
            refuseIfProvided(wanted, keys, after);
            Throwable redacted = secrets(after).hiddenIn(fault);
            LOGGER.warn("a part failed to prepare a change: part={} keys={}", part, keys, redacted);
            throw new ConfigException("keys=" + keys + " cannot be applied: " + redacted);
        }
    }

    /**
     * Withholds the reason for refusing a dynamic reference. The caller chooses what the provider reads and what is
     * around it, so the reason may quote that in a form that redaction misses. No reason quotes a store's password.
     */
    private static void refuseIfProvided(StoredValues wanted, Set<String> keys, NodeConfig after) {
        List<String> provided = keys.stream()
                .filter(key -> wanted.has(key) && after.isProvided(key))
                .filter(key -> !(SecretKeys.isPassword(key) && key.endsWith(".password")))
                .toList();
        if (!provided.isEmpty()) {
            throw new ConfigException("keys=" + keys + " cannot be applied; the reason may quote what a config provider"
                    + " has found for " + String.join(", ", provided)
                    + ": to see it, try that value itself with --dry-run");
        }
    }

    /** Returns the values to hide in a part's error messages, which often come from Kafka and quote values. */
    private SecretValues secrets(NodeConfig after) {
        return SecretValues.of(config).and(SecretValues.of(after));
    }

    /** Makes the part reload the files that these keys name. Returns the reason for a failure, or an empty string. */
    String readAgain(Set<String> keys) {
        try {
            var unused = prepare(committed, keys, true).commit();
            return "";
        } catch (RuntimeException refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    /**
     * Applies as many of these stored values as the part accepts.
     *
     * @param refused receives the refused keys, each with the reason
     */
    void applyStored(StoredValues wanted, Map<String, String> refused) {
        Map<String, String> reasons = new TreeMap<>();
        if (!tryApply(wanted, ownDiffering(wanted), reasons)) {
            applyOneByOne(wanted, reasons);
        }
        reasons.keySet().retainAll(ownDiffering(wanted));
        refused.putAll(reasons);
    }

    /** Loops until no more values are accepted, because one value may depend on another. */
    private void applyOneByOne(StoredValues wanted, Map<String, String> reasons) {
        Set<String> others = committed.differing(wanted);
        others.removeIf(part::owns);
        tryApply(committed.withKeysFrom(others, wanted), Set.of(), reasons);
        boolean isProgress = true;
        while (isProgress) {
            isProgress = false;
            for (String key : ownDiffering(wanted)) {
                isProgress |= tryApply(committed.withKeysFrom(Set.of(key), wanted), Set.of(key), reasons);
            }
        }
    }

    /** Returns the keys to blame for a refusal: the part's own differing keys or, without any, all differing keys. */
    private Set<String> ownDiffering(StoredValues wanted) {
        Set<String> all = committed.differing(wanted);
        Set<String> own = new TreeSet<>(all);
        own.removeIf(key -> !part.owns(key));
        return own.isEmpty() ? all : own;
    }

    /** Applies all values or none. Returns whether the part accepted them. */
    private boolean tryApply(StoredValues wanted, Set<String> keys, Map<String, String> reasons) {
        try {
            var unused = prepare(wanted, Set.of(), true).commit();
            return true;
        } catch (RuntimeException refused) {
            keys.forEach(key -> reasons.put(key, String.valueOf(refused.getMessage())));
            return false;
        }
    }

    /** A change that this part has prepared. It is either committed or undone, once. */
    final class Prepared implements PreparedChange {
        private final Set<String> keys;
        private final StoredValues wanted;
        private final NodeConfig after;
        private final PreparedChange change;

        private Prepared(Set<String> keys, StoredValues wanted, NodeConfig after, PreparedChange change) {
            this.keys = keys;
            this.wanted = wanted;
            this.after = after;
            this.change = change;
        }

        Set<String> keys() {
            return keys;
        }

        /** If the part throws, it keeps its previous values. The exception is rethrown with secrets hidden. */
        @Override
        public CompletableFuture<String> commit() {
            CompletableFuture<String> report;
            try {
                report = change.commit();
            } catch (RuntimeException fault) {
                throw secrets(after).hiddenIn(fault) instanceof RuntimeException redacted ? redacted : fault;
            }
            committed = wanted;
            config = after;
            return report;
        }

        @Override
        public void undo() {
            try {
                change.undo();
            } catch (RuntimeException fault) {
                LOGGER.warn(
                        "a prepared change cannot be undone completely: part={} keys={}",
                        part,
                        keys,
                        secrets(after).hiddenIn(fault));
            }
        }
    }
}
