package io.gregor.shell.internal.journal;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.Journal;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shell.internal.change.JournalText;
import io.gregor.shell.internal.change.StepGroup;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Works out the notes that an entry lacks, from its words and its neighbours. Those are the entries of release 0.4 and earlier,
 * and two kinds that know no command: a shipped plugin's renewal in an update, and the work of a plugin's admin client, which
 * all plugins share. Owned by the thread that runs the command.
 */
final class OlderEntries {
    /** After this time without a step, a plugin's change of Kafka's keys no longer counts as work on the last order. */
    private static final long ORDER_IDLE_MS = Duration.ofDays(1).toMillis();

    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    private final Map<String, ClusterChange> byEntry = new HashMap<>();
    /** By node, its last entry about a rollout. */
    private final Map<Integer, Sighting> progress = new HashMap<>();
    /** The ids of the trials that run, by node and subject. */
    private final Map<String, String> trials = new HashMap<>();
    /** The first entry of the update of the cluster that runs. */
    private @Nullable Sighting update;

    private @Nullable Sighting order;
    private long orderActiveMs;
    /** The id for the newest change, while that is a plugin's own and belongs to no order. */
    private @Nullable String pluginWork;

    /** Adds the notes to these changes, which are oldest first. */
    static void complete(List<ClusterChange> changes) {
        OlderEntries reader = new OlderEntries();
        changes.forEach(reader::take);
    }

    /** Returns what the {@link EntryContext#KIND} of an entry would be. */
    static String kind(JournalEntry entry) {
        if (entry.result().startsWith(StepGroup.RESULT)) {
            return StepGroup.KIND;
        }
        return entry.source().equals("deploy")
                ? "plugin"
                : EntryKind.subject(entry).split("[ /]", 2)[0];
    }

    /** Returns the {@link EntryContext#TOPICS} of an entry, or what they would be. */
    static String topics(EntryContext context) {
        return context.notes().containsKey(EntryContext.TOPICS)
                ? context.note(EntryContext.TOPICS)
                : JournalText.topicsIn(context.note(EntryContext.SUMMARY));
    }

    /** Whether the rollout that ends with this entry is kept, which an entry without notes tells only in words. */
    static boolean isKept(JournalEntry end) {
        return Stream.of("rolled out", "incomplete", "caught up").anyMatch(end.result()::startsWith);
    }

    private void take(ClusterChange change) {
        Sighting seen = change.origin();
        switch (seen.kind()) {
            case ROLLOUT -> takeRollout(seen);
            case PLUGIN -> takePlugin(change);
            case RELEASE -> takeRelease(change);
            case STEPWISE -> takeStepwise(change);
            default -> takeValues(change);
        }
        if (!seen.isFromLog() && !seen.entry().source().equals(JournalEntry.FROM_PLUGIN)) {
            pluginWork = null;
        }
        change.sightings().forEach(one -> byEntry.put(one.id(), change));
    }

    private void takeStepwise(ClusterChange change) {
        Sighting seen = change.origin();
        if (action(seen).isEmpty()) {
            change.note(EntryContext.KIND, StepGroup.KIND);
            change.note(EntryContext.ACTION, seen.id());
            NUMBER.matcher(seen.entry().result())
                    .results()
                    .flatMap(number -> find(seen, Long.parseLong(number.group())).stream())
                    .forEach(step -> step.note(EntryContext.ACTION, seen.id()));
        }
    }

    private void takeValues(ClusterChange change) {
        Sighting seen = change.origin();
        JournalEntry entry = seen.entry();
        if (entry.context().notes().containsKey(EntryContext.SUMMARY) && entry.state() != Journal.State.REFUSED) {
            order = seen;
            orderActiveMs = entry.timeMs();
        } else if (entry.source().equals(JournalEntry.FROM_PLUGIN)) {
            change.note(ActionFolder.ORDER, orderOf(seen));
        } else if (action(seen).isEmpty() && entry.source().equals("rollout")) {
            Optional.ofNullable(progress.get(seen.node().id()))
                    .ifPresent(rollout -> change.note(EntryContext.ROLLOUT, rollout.rollout()));
        } else if (action(seen).isEmpty()) {
            // The undos of the steps of one command belong together.
            find(seen, entry.context().undoes())
                    .map(undone -> undone.origin().entry().context().command())
                    .filter(command -> !command.isEmpty())
                    .ifPresent(command -> change.note(EntryContext.ACTION, "undo of " + command));
        }
    }

    /** It goes by the beginning of the key, unless that is Kafka's. */
    private String orderOf(Sighting step) {
        Sighting last = order;
        if (last != null
                && (SecretKeys.isKnownAsPublic(step.subject())
                        ? step.entry().timeMs() - orderActiveMs < ORDER_IDLE_MS
                        : last.subject().startsWith(step.subject().split("\\.", 2)[0] + "."))) {
            orderActiveMs = step.entry().timeMs();
            return last.id();
        }
        String work = Objects.requireNonNullElse(pluginWork, step.id());
        pluginWork = work;
        return work;
    }

    /** A catch-up has no entry for its beginning. */
    private void takeRollout(Sighting seen) {
        Sighting previous = progress.put(seen.node().id(), seen);
        if (isInProgress(seen) || (previous != null && isInProgress(previous))) {
            return;
        }
        find(seen, seen.entry().number() - 1)
                .filter(last -> !hasRollout(last.origin())
                        && last.origin().entry().who().equals(seen.entry().who())
                        && names(seen, last.origin())
                        && seen.isNear(last.origin()))
                .ifPresent(last -> {
                    String trial = action(last.origin());
                    last.note(EntryContext.ROLLOUT, seen.rollout());
                    byEntry.values().stream()
                            .filter(one ->
                                    !trial.isEmpty() && action(one.origin()).equals(trial))
                            .forEach(one -> one.note(EntryContext.ROLLOUT, seen.rollout()));
                });
    }

    private void takePlugin(ClusterChange change) {
        Sighting seen = change.origin();
        if (hasRollout(seen)) {
            return;
        }
        Sighting rollout = progress.get(seen.node().id());
        Sighting running = update;
        if (rollout != null && isStepOf(rollout, seen)) {
            change.note(EntryContext.ROLLOUT, rollout.rollout());
        } else if (running != null && seen.entry().who().isEmpty() && follows(running, seen)) {
            change.note(EntryContext.ACTION, action(running));
        } else if (action(seen).isEmpty()) {
            takeTrial(change);
        }
    }

    private void takeTrial(ClusterChange change) {
        Sighting seen = change.origin();
        String key = seen.node().id() + " " + seen.subject();
        if (seen.entry().before().values().stream().anyMatch(text -> text.contains(" on trial"))) {
            Optional.ofNullable(trials.remove(key)).ifPresent(trial -> change.note(EntryContext.ACTION, trial));
        } else if (seen.entry().state() == Journal.State.ON_TRIAL) {
            trials.put(key, seen.id());
            change.note(EntryContext.ACTION, seen.id());
        }
    }

    /** Whether the node's entry before this one belongs to an update, as when a shipped plugin is renewed at the start. */
    private boolean follows(Sighting running, Sighting seen) {
        return find(seen, seen.entry().number() - 1)
                .filter(last -> action(last.origin()).equals(action(running)))
                .isPresent();
    }

    /** A removal, or a trial that a stop has ended, may be recorded just after the end of its rollout. */
    private static boolean isStepOf(Sighting rollout, Sighting plugin) {
        if (isInProgress(rollout)) {
            return names(rollout, plugin) || plugin.subject().isEmpty();
        }
        EntryContext notes = rollout.entry().context();
        return names(rollout, plugin)
                && plugin.entry().number() == rollout.entry().number() + 1
                && (plugin.entry().source().equals("node")
                        || (notes.notes().containsKey(EntryContext.PLUGIN)
                                && notes.note(EntryContext.BROUGHT).isEmpty()
                                && !plugin.entry().before().isEmpty()
                                && rollout.isNear(plugin)));
    }

    private static boolean names(Sighting rollout, Sighting plugin) {
        return plugin.kind() == EntryKind.PLUGIN
                && Stream.of(rollout.subject().split(" ", -1))
                        .anyMatch(word -> plugin.subject().equals("plugin " + word));
    }

    /** The update from release 0.4 itself has no id, and one back to it has an id only at its beginning. */
    private void takeRelease(ClusterChange change) {
        Sighting seen = change.origin();
        Sighting running = update;
        if (isInProgress(seen)) {
            if (action(seen).isEmpty()) {
                change.note(EntryContext.ACTION, seen.id());
            }
            update = change.origin();
        } else if (running != null && seen.entry().state() != Journal.State.REFUSED) {
            if (action(seen).isEmpty()) {
                change.note(EntryContext.ACTION, action(running));
            }
            if (seen.subject().equals(running.subject())) {
                update = null;
            }
        }
    }

    private Optional<ClusterChange> find(Sighting ofSameNode, long number) {
        return Optional.ofNullable(byEntry.get(ofSameNode.id(number)));
    }

    private static boolean isInProgress(Sighting seen) {
        return seen.entry().state() == Journal.State.IN_PROGRESS;
    }

    private static boolean hasRollout(Sighting seen) {
        return !seen.rollout().isEmpty();
    }

    private static String action(Sighting seen) {
        return seen.entry().context().note(EntryContext.ACTION);
    }
}
