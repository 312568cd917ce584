package io.gregor.node.internal.change;

import io.gregor.internal.change.ConfigReload.Result;
import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Outcome;
import io.gregor.internal.dispatch.AuthorizerKeys;
import io.gregor.internal.node.NodeConfig;
import io.gregor.node.internal.config.ConfigParser;
import io.gregor.node.internal.config.FileChanges;
import io.gregor.node.internal.config.InvalidSettingsException;
import io.gregor.node.internal.config.KnownKeys;
import io.gregor.node.internal.config.Settings;
import io.gregor.shared.keys.ListenerLayoutKeys;
import io.gregor.shared.listener.ListenerLayout;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.server.config.DynamicBrokerConfig;
import org.jspecify.annotations.Nullable;

/**
 * One reload of the configuration file. It is prepared and committed like a dynamic change; the file is its store. Owned
 * by the reconfiguration thread.
 */
final class FileReload {
    /** The source of its journal entry. */
    static final String SOURCE = JournalEntry.FROM_FILE;

    private final EffectiveValues values;
    private final ChangeReports reports;
    private final String who;
    private final boolean isDryRun;
    private final Map<String, String> notes;
    private final Set<String> needRestart = new TreeSet<>();
    private final Map<String, String> overridden = new TreeMap<>();
    private Map<String, String> before = Map.of();
    private Map<String, String> after = Map.of();
    private @Nullable NodeConfig file;
    private Losses compared = new Losses(Map.of(), Map.of());

    FileReload(EffectiveValues values, ChangeReports reports, String who, boolean isDryRun, Map<String, String> notes) {
        this.notes = notes;
        this.values = values;
        this.reports = reports;
        this.who = who;
        this.isDryRun = isDryRun;
    }

    /** Reads the file and applies it. No other change may be pending. */
    Outcome run() {
        try {
            Settings next = readLiveKeys();
            EffectiveValues.Replaced replaced = values.replaceFile(next, Set.of(), key -> true, isDryRun);
            CompletableFuture<String> report = replaced.report();
            List<String> losses = compared.lines(replaced.losses());
            boolean isChange = !isDryRun && !(before.isEmpty() && after.isEmpty());
            return new Outcome(
                    ApiError.NONE,
                    isChange ? reports.reloaded(who, before, after, report) : -1,
                    report,
                    losses,
                    losses,
                    replaced.lockedOut());
        } catch (InvalidSettingsException | ConfigException refused) {
            String reason = String.valueOf(refused.getMessage());
            long number = isDryRun && !notes.containsKey(EntryContext.JUDGEMENT)
                    ? -1
                    : reports.reloadRefused(who, before, after, reason);
            return new Outcome(
                    new ApiError(Errors.INVALID_CONFIG, reason), number, CompletableFuture.completedFuture(""));
        }
    }

    /** Returns the file's settings, in which the keys that need a restart have their previous values. */
    private Settings readLiveKeys() {
        FileChanges changes = FileChanges.since(values.file(), values.current().home());
        Set<String> live = changes.keys();
        live.stream().filter(key -> !values.canChange(key)).forEach(needRestart::add);
        live.removeAll(needRestart);
        Set<String> kept = new TreeSet<>(needRestart);
        kept.removeIf(key -> !KnownKeys.isKnown(key)); // a plugin that is deployed later finds its keys
        before = changes.before(live);
        after = changes.after(live);
        changes.overridden().forEach(key -> overridden.put(key, "--override"));
        Settings next = changes.except(kept);
        live.stream()
                .filter(key -> isDynamic(key) && !repeatsStoredValue(key, next))
                .forEach(key -> overridden.put(key, "a dynamic value"));
        NodeConfig parsed = ConfigParser.readAgain(next, values.current().home());
        file = parsed;
        noteHiddenListeners(values.layout().withFile(parsed));
        compared = Losses.ofReload(values, next, parsed);
        return next;
    }

    private void noteHiddenListeners(ListenerLayout next) {
        Set<String> hidden = next.ofFile().differing(values.layout().ofFile());
        hidden.retainAll(next.ofFile().differing(next.lists()));
        hidden.removeIf(name -> next.source(name) == ListenerLayout.Source.LIST);
        hidden.forEach(name -> overridden.put("listener=" + name, "a dynamic value"));
    }

    /** Whether the file says what is in effect already, as it does after an operator has copied the lines of a listener into that file. */
    private boolean repeatsStoredValue(String key, Settings next) {
        String stored = values.layout().expanded().get(key);
        return stored != null && stored.equals(next.typedValues().get(key));
    }

    /** Whether a stored value overrides the key. The lists that the node stores as copies do not. */
    private boolean isDynamic(String key) {
        if (ListenerLayoutKeys.LISTS.contains(key)) {
            return values.layout().own().containsKey(key);
        }
        return !AuthorizerKeys.NAMES.contains(key)
                && DynamicBrokerConfig.brokerConfigSynonyms(key, false).stream().anyMatch(values.stored()::has);
    }

    /** Any thread, once the outcome is complete. */
    Result result(Outcome outcome) {
        return new Result(
                outcome,
                before,
                after,
                needRestart.stream().map(KnownKeys::shown).distinct().toList(),
                overridden,
                file);
    }
}
