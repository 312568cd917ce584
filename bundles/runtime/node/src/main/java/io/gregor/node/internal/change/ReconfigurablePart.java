package io.gregor.node.internal.change;

import static org.apache.kafka.network.SocketServerConfigs.LISTENERS_CONFIG;

import io.gregor.internal.change.ConfigChange;
import io.gregor.internal.change.ListenerSetupException;
import io.gregor.internal.change.NodeReconfigurable;
import io.gregor.internal.change.PreparedChange;
import io.gregor.internal.login.KnownClient;
import io.gregor.internal.node.NodeConfig;
import io.gregor.internal.node.Role;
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
import org.apache.kafka.common.network.ListenerName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which dynamic values one part of the node, such as the transport, has committed. A part may refuse a stored value that other parts
 * accept, so each part needs its own record of what is in effect. This class gives the part only the keys that differ from that record. Owned
 * by the reconfiguration thread.
 */
final class ReconfigurablePart {
    private static final Logger LOGGER = LoggerFactory.getLogger(ReconfigurablePart.class);

    private final NodeReconfigurable part;
    private final ConfigLayers layers;
    private final @Nullable Role listenersOf;
    private StoredValues committed = StoredValues.NONE;
    private NodeConfig config;

    /** The listeners, each with the cause, that could not get all of their stored settings at the last commit; see {@link StoredListeners#outdated}. */
    private Map<String, String> outdated = Map.of();

    private Set<String> refusedKeys = Set.of();

    /**
     * Creates the record for one part, beginning with the configuration that the node started with.
     *
     * @param role the role (broker or controller) in the properties of the part's OSGi service, or null if the service names no role
     */
    ReconfigurablePart(NodeReconfigurable part, @Nullable Role role, ConfigLayers layers) {
        this.listenersOf = part.owns(LISTENERS_CONFIG) ? role : null;
        this.part = part;
        this.layers = layers;
        this.config = layers.start();
    }

    /** Sets the values that the part already has in effect. Without this call, the part is assumed to have the configuration that the node started with. */
    void inherit(LiveConfigState.Part has) {
        committed = StoredValues.of(has.committed());
        config = has.config();
    }

    /** Adds the part's committed values to the map, so that the next version of this bundle knows what the part has in effect. */
    void leave(Map<NodeReconfigurable, LiveConfigState.Part> all) {
        all.put(part, new LiveConfigState.Part(committed.state(), config));
    }

    boolean is(NodeReconfigurable other) {
        return part == other;
    }

    boolean owns(String key) {
        return part.owns(key);
    }

    boolean takesFromFile(String key) {
        return part.takesFromFile(key);
    }

    boolean triesOtherParts() {
        return part.triesOtherParts();
    }

    StoredValues committed() {
        return committed;
    }

    /** Returns whether this part is the transport that runs the listeners of the given role. */
    boolean hasListenersOf(Role role) {
        return listenersOf == role;
    }

    /**
     * Returns whether the key configures the broker's listeners: either the key says which listeners exist and what they are for, as
     * {@code listeners} does, or the key has the prefix of a broker listener that this part knows.
     */
    boolean isOfBroker(String key) {
        return StoredListeners.isLayout(key)
                || config.listeners(Role.BROKER).stream()
                        .anyMatch(one -> key.startsWith(
                                ListenerName.normalised(one.listener()).configPrefix()));
    }

    boolean hasWaitingListener() {
        return part.hasWaitingListener();
    }

    /**
     * Returns whether this part has refused a stored listener setting that the node nevertheless treats as applied. That happens when the transport
     * has taken the setting, but the affected listener cannot open yet.
     */
    boolean isBehind(StoredValues applied) {
        return committed.differing(applied).stream()
                .anyMatch(key -> refusedKeys.contains(key) && StoredListeners.isOfListeners(key));
    }

    void known(NodeConfig now) {
        part.known(now);
    }

    /**
     * Asks the part to prepare the change from its committed values to the wanted values. Nothing takes effect until the result is committed.
     *
     * @param setAgain keys that were written again, perhaps with the same value. Such a key counts as changed if it makes the part reload a file
     * @throws InvalidSettingsException if the values are not valid together
     * @throws ConfigException if the part refuses the values
     */
    Prepared prepare(StoredValues wanted, Set<String> setAgain, boolean isReplay) {
        return prepare(wanted, outdated, setAgain, isReplay);
    }

    private Prepared prepare(
            StoredValues wanted, Map<String, String> nextOutdated, Set<String> setAgain, boolean isReplay) {
        part.beforeAnyChange();
        NodeConfig after = layers.read(wanted);
        Set<String> keys = new TreeSet<>(ConfigLayers.differing(config, after));
        setAgain.stream().filter(part::isReloadable).forEach(keys::add);
        if (!nextOutdated.equals(outdated) || (setAgain.contains(LISTENERS_CONFIG) && hasWaitingListener())) {
            keys.add(LISTENERS_CONFIG);
        }
        keys.removeIf(key -> !part.takesFromFile(key));
        if (keys.isEmpty()) {
            return new Prepared(keys, wanted, nextOutdated, after, PreparedChange.of(() -> {}));
        }
        try {
            return new Prepared(
                    keys,
                    wanted,
                    nextOutdated,
                    after,
                    part.prepare(new ConfigChange(config, after, keys, isReplay, nextOutdated)));
        } catch (ConfigException refused) {
            refuseIfProvided(refused, wanted, keys, after);
            throw new ConfigException(secrets(after).hiddenIn(String.valueOf(refused.getMessage())));
        } catch (RuntimeException | LinkageError fault) {
            refuseIfProvided(fault, wanted, keys, after);
            Throwable redacted = secrets(after).hiddenIn(fault);
            LOGGER.warn("a part failed to prepare a change: part={} keys={}", part, keys, redacted);
            throw new ConfigException("keys=" + keys + " cannot be applied: " + redacted);
        }
    }

    /**
     * Throws an error that omits the original reason if a refused value comes from a config provider. The original reason might quote the secret that
     * the provider has read, in a form that redaction does not recognise, because the author of the change chooses the variable and the text around
     * it. Passwords of key stores and trust stores are exempt, because no error message quotes them.
     */
    private static void refuseIfProvided(Throwable fault, StoredValues wanted, Set<String> keys, NodeConfig after) {
        List<String> provided = keys.stream()
                .filter(key -> wanted.has(key) && after.isProvided(key) && ListenerSetupException.mayQuote(fault, key))
                .filter(key -> !(SecretKeys.isPassword(key) && key.endsWith(".password")))
                .toList();
        if (!provided.isEmpty()) {
            throw new ConfigException("keys=" + keys + " cannot be applied; the reason may quote what a config provider"
                    + " has found for " + String.join(", ", provided)
                    + ": " + ListenerSetupException.TO_SEE_THE_REASON);
        }
    }

    /** Returns the secrets of the current and the new configuration, which must be hidden because a part's error messages often quote values. */
    private SecretValues secrets(NodeConfig after) {
        return SecretValues.of(config).and(SecretValues.of(after));
    }

    /** Makes the part reload the files that these keys name. Returns the reason for a failure, or an empty string. */
    String readAgain(Set<String> keys) {
        try {
            var _ = prepare(committed, keys, true).commit();
            return "";
        } catch (RuntimeException refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    /**
     * Applies as many of the stored values as the part accepts. Also makes the part try again to open the listeners that could not open before.
     *
     * @param wanted the stored values that are valid together
     * @param unreadable the stored keys that are not valid, each with the reason
     * @return the refused keys, each with the reason
     */
    Map<String, String> applyStored(StoredValues wanted, StoredValues stored, Map<String, String> unreadable) {
        Map<String, String> reasons = new TreeMap<>(unreadable);
        StoredListeners listeners = new StoredListeners(layers, stored, reasons);
        if (!tryApply(wanted, ownDiffering(wanted), listeners)) {
            applyOneByOne(wanted, listeners);
        }
        reasons.keySet().retainAll(ownDiffering(wanted));
        refusedKeys = Set.copyOf(reasons.keySet());
        return reasons;
    }

    /**
     * Applies the wanted values in small groups, after the part has refused them as a whole. All listener keys are tried first and together, because
     * a broker listener rejects new clients while only some of its stored settings are applied. The remaining keys are tried again and again until
     * the part accepts no further key, because one value may depend on another.
     */
    private void applyOneByOne(StoredValues wanted, StoredListeners listeners) {
        Set<String> first = committed.differing(wanted);
        first.removeIf(key -> part.owns(key) && !StoredListeners.isOfListeners(key));
        if (!tryApply(committed.withKeysFrom(first, wanted), Set.of(), listeners)) {
            first.removeIf(part::owns);
            tryApply(committed.withKeysFrom(first, wanted), Set.of(), listeners);
        }
        boolean isProgress = true;
        while (isProgress) {
            isProgress = false;
            for (Set<String> keys : StoredListeners.steps(ownDiffering(wanted))) {
                isProgress |= tryApply(committed.withKeysFrom(keys, wanted), keys, listeners);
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

    /**
     * Applies all of the wanted values or none, and returns whether the part has accepted them. After a refusal, the reason is recorded for each of
     * {@code keys}. If the wanted values lack a stored address or connection setting of a broker listener, that listener rejects new clients, so that
     * no client logs in with outdated security.
     */
    private boolean tryApply(StoredValues wanted, Set<String> keys, StoredListeners listeners) {
        try {
            Map<String, String> nextOutdated =
                    hasListenersOf(Role.BROKER) ? listeners.outdated(wanted, part) : Map.of();
            var _ = prepare(wanted, nextOutdated, Set.of(LISTENERS_CONFIG), true)
                    .commit();
            return true;
        } catch (RuntimeException refused) {
            keys.forEach(key -> listeners.reasons().put(key, String.valueOf(refused.getMessage())));
            return false;
        }
    }

    /** A change that this part has prepared. The caller must either commit or undo the change, exactly once. */
    final class Prepared implements PreparedChange {
        private final Set<String> keys;
        private final StoredValues wanted;
        private final Map<String, String> nextOutdated;
        private final NodeConfig after;
        private final PreparedChange change;

        private Prepared(
                Set<String> keys,
                StoredValues wanted,
                Map<String, String> nextOutdated,
                NodeConfig after,
                PreparedChange change) {
            this.keys = keys;
            this.wanted = wanted;
            this.nextOutdated = nextOutdated;
            this.after = after;
            this.change = change;
        }

        Set<String> keys() {
            return keys;
        }

        @Override
        public List<String> warnings() {
            return change.warnings();
        }

        @Override
        public List<String> losses() {
            return change.losses();
        }

        @Override
        public List<KnownClient> lockedOut() {
            return change.lockedOut();
        }

        /**
         * Commits the change, and records the new values as being in effect. If the part throws, the previous values stay recorded, and the exception
         * is rethrown with secrets hidden.
         */
        @Override
        public CompletableFuture<String> commit() {
            CompletableFuture<String> report;
            try {
                report = change.commit();
            } catch (RuntimeException fault) {
                throw secrets(after).hiddenIn(fault) instanceof RuntimeException redacted ? redacted : fault;
            }
            committed = wanted;
            outdated = nextOutdated;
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
