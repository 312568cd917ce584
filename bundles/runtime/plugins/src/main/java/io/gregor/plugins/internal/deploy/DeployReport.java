package io.gregor.plugins.internal.deploy;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.Journal;
import io.gregor.internal.change.Journal.State;
import io.gregor.internal.plugin.Plugins;
import io.gregor.internal.plugin.Plugins.Origin;
import io.gregor.internal.plugin.Requester;
import io.gregor.plugins.internal.jar.RefusedChangeException;
import io.gregor.plugins.internal.switching.PluginBundle;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes plugin events to the log and, while it is available, to the journal. Shared: any thread; see {@code journal}.
 */
public final class DeployReport {
    private static final Logger LOGGER = LoggerFactory.getLogger(DeployReport.class);

    /** The {@link EntryContext#KIND} of the entries about plugins. */
    public static final String KIND = "plugin";

    private final AtomicReference<@Nullable Journal> journal;
    private final ListingLag lag;

    /** By a plugin's {@link #subject}, the id of the rollout that is changing it. */
    private final Map<String, String> rollouts = new ConcurrentHashMap<>();

    DeployReport(AtomicReference<@Nullable Journal> journal, ListingLag lag) {
        this.journal = journal;
        this.lag = lag;
    }

    /** How far the plugin list is behind the journal. */
    public ListingLag lag() {
        return lag;
    }

    /** Notes in the journal's entries about this plugin that a rollout causes them, until {@link #endRollout}. */
    public void beginRollout(String rollout, String name) {
        rollouts.put(subject(name), rollout);
    }

    public void endRollout(String rollout) {
        rollouts.values().removeIf(rollout::equals);
    }

    public void journal(Journal there) {
        journal.set(there);
    }

    public void withoutJournal(Journal previous) {
        journal.compareAndSet(previous, null);
    }

    /** Reports that a bundle has started to serve, in place of {@code previous} if that is not null. */
    void serves(PluginBundle next, @Nullable PluginBundle previous, long sinceDropMs) {
        LOGGER.info(
                "plugin serves: plugin={} state={} instead={} file={} {} sinceDropMs={}{}",
                next,
                next.state(),
                previous == null ? "" : previous,
                next.file().getFileName(),
                next.times(),
                sinceDropMs,
                next.reason().isEmpty() ? "" : " reason=" + next.reason());
        if (next.origin() == Origin.RUNNING_RELEASE) {
            LOGGER.info("plugin follows the release: plugin={}", next);
        } else if (next.origin() != Origin.UNRELATED) {
            LOGGER.warn(
                    "plugin does not follow the release: plugin={} reason={}",
                    next,
                    next.origin().remark());
        }
        if (!isKnown(next)) {
            note(next.requestedBy(), previous, next, State.APPLIED, "applied: " + next.times());
        }
    }

    /** Reports that a version has started, and serves only once its reason is gone. */
    void waits(PluginBundle parked) {
        LOGGER.warn(
                "plugin does not serve yet: plugin={} file={} reason={}",
                parked,
                parked.file().getFileName(),
                parked.reason());
    }

    /** Reports that a part of a bundle that serves is never called. */
    void incomplete(PluginBundle plugin, RefusedChangeException why) {
        LOGGER.warn("a class of a plugin is never called: plugin={} reason={}; {}", plugin, why.reason(), why.advice());
    }

    /** A plugin found at startup needs no entry if the journal already has this version as its latest. */
    private boolean isKnown(PluginBundle next) {
        Journal there = journal.get();
        return next.isPresentAtStartup() && there != null && there.isLast(subject(next.name()), version(next));
    }

    /** Reports that a bundle was removed without a replacement. */
    void removed(PluginBundle previous) {
        LOGGER.info(
                "plugin removed: plugin={} file={}", previous, previous.file().getFileName());
        note(previous.requestedBy(), previous, null, State.APPLIED, "applied");
    }

    /** Reports that a jar or its bundle was refused. */
    void refused(PluginBundle broken, RefusedChangeException why, @Nullable PluginBundle serving) {
        LOGGER.error(
                "plugin refused: file={} plugin={} reason={}; {}",
                broken.file().getFileName(),
                broken,
                why.reason(),
                why.advice());
        note(broken.requestedBy(), serving, serving, State.REFUSED, "refused: " + broken + ": " + why.reason());
    }

    /** Reports that a plugin serves with the new values of these files, or without those of deleted ones. */
    void configured(PluginBundle plugin, List<String> files) {
        for (String file : files) {
            LOGGER.info("configuration applied: file={} plugin={}", file, plugin);
            note(Requester.DEPLOY, plugin, plugin, State.APPLIED, "applied: " + file);
        }
    }

    /** Reports a {@code .cfg} file that has no effect. */
    void unapplied(PluginBundle file) {
        if (file.state() == Plugins.State.BROKEN) {
            LOGGER.error("configuration refused: file={} reason={}", file, file.reason());
            note(Requester.DEPLOY, null, null, State.REFUSED, "refused: " + file + ": " + file.reason());
        } else {
            LOGGER.warn("configuration is not applied: file={} reason={}", file, file.reason());
        }
    }

    /** Reports that other users can change the deploy directory. */
    void unsafe(Path directory, RefusedChangeException why) {
        LOGGER.error("all plugins are refused: directory={} reason={}; {}", directory, why.reason(), why.advice());
    }

    private void note(
            Requester requester,
            @Nullable PluginBundle before,
            @Nullable PluginBundle after,
            State state,
            String result) {
        note(requester, subject(before), subject(after), state, result, Map.of(EntryContext.KIND, KIND));
    }

    /** Writes a change into the journal, with the states before and after as text. */
    public void note(
            Requester requester,
            Map<String, String> before,
            Map<String, String> after,
            State state,
            String result,
            Map<String, String> notes) {
        lag.begin();
        Journal there = journal.get();
        if (there != null) {
            Map<String, String> cause = Stream.concat(before.keySet().stream(), after.keySet().stream())
                    .flatMap(subject -> Stream.ofNullable(rollouts.get(subject)))
                    .filter(rollout -> !rollout.isEmpty())
                    .findFirst()
                    .map(rollout -> Map.of(EntryContext.ROLLOUT, rollout))
                    .orElse(Map.of());
            there.add(
                    requester.who(),
                    requester.source(),
                    before,
                    after,
                    state,
                    result,
                    EntryContext.merged(notes, cause));
        }
    }

    /** What a plugin is called in the journal. */
    public static String subject(String name) {
        return "plugin " + name;
    }

    private static Map<String, String> subject(@Nullable PluginBundle plugin) {
        Map<String, String> one = new LinkedHashMap<>();
        if (plugin != null) {
            one.put(subject(plugin.name()), version(plugin));
        }
        return one;
    }

    /** Its version, and whether it belongs to the distribution. */
    public static String version(PluginBundle plugin) {
        return plugin.version() + (plugin.isStock() ? " (of the distribution)" : "");
    }
}
