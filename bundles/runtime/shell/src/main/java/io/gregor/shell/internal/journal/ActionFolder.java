package io.gregor.shell.internal.journal;

import io.gregor.internal.change.EntryContext;
import io.gregor.internal.change.Journal;
import io.gregor.internal.change.LiveConfig.JournalEntry;
import io.gregor.internal.change.LiveConfig.Scope;
import io.gregor.shared.secrets.SecretKeys;
import io.gregor.shell.internal.change.StepGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gathers the changes of all nodes, oldest first, into {@link Action}s. Owned by the thread that runs the command. */
final class ActionFolder {
    /** After this time without a step, a plugin's change of Kafka's keys no longer counts as work on the last order. */
    private static final long ORDER_IDLE_MS = Duration.ofDays(1).toMillis();

    private final List<Action> actions = new ArrayList<>();
    private final Map<String, Action> byEntry = new HashMap<>();
    private final Map<String, Action> rollouts = new HashMap<>();
    /** By the id of their rollout, the changes of plugins whose rollout has not come yet. A node that catches up records it last. */
    private final Map<String, List<ClusterChange>> earlySteps = new HashMap<>();

    private @Nullable Action order;
    private @Nullable Action update;

    /** By node and subject. */
    private final Map<String, Action> trials = new HashMap<>();

    /** By node, its last entry about a rollout. */
    private final Map<Integer, Sighting> progress = new HashMap<>();

    /** Returns the actions, newest first. */
    static List<Action> fold(List<ClusterChange> changes) {
        ActionFolder folder = new ActionFolder();
        Map<ClusterChange, ClusterChange> echoes = new LinkedHashMap<>();
        for (ClusterChange change : changes) {
            causeOf(change, changes).ifPresentOrElse(cause -> echoes.put(change, cause), () -> folder.take(change));
        }
        folder.earlySteps.values().forEach(steps -> steps.forEach(step -> folder.actions.add(0, new Action(step))));
        echoes.forEach((echo, cause) -> folder.actionOf(cause.origin().id()).ifPresent(action -> action.add(echo)));
        Collections.reverse(folder.actions);
        return folder.actions;
    }

    /** Finds a change behind an entry from the log that equals none, because its node has read several at once. */
    private static Optional<ClusterChange> causeOf(ClusterChange change, List<ClusterChange> all) {
        Sighting found = change.origin();
        return found.isFromLog() && found.entry().isApplied() && found.entry().scope() == Scope.CLUSTER
                ? all.stream().filter(other -> other.isPartOf(found)).findFirst()
                : Optional.empty();
    }

    private void take(ClusterChange change) {
        Sighting seen = change.origin();
        switch (seen.kind()) {
            case ROLLOUT -> takeRollout(change);
            case PLUGIN -> takePlugin(change);
            case RELEASE -> takeRelease(change);
            case STEPWISE -> {
                Action whole = begin(change);
                StepGroup.steps(seen.entry())
                        .forEach(step -> actionOf(seen.id(step)).ifPresent(part -> absorb(whole, part)));
            }
            case STATE -> takeState(change);
            default -> takeValues(change);
        }
    }

    /** The steps of a file are what its user has done on its node meanwhile, and the changes that it names on others. */
    private void takeState(ClusterChange change) {
        Sighting seen = change.origin();
        EntryContext notes = seen.entry().context();
        String first = notes.note(EntryContext.FIRST_STEP);
        long firstNumber = first.matches("\\d{1,18}") ? Long.parseLong(first) : Long.MAX_VALUE;
        List<String> elsewhere = List.of(notes.note(EntryContext.OTHER_STEPS).split(" ", -1));
        Predicate<Sighting> isStep =
                one -> one.entry().who().equals(seen.entry().who())
                        && (one.node().equals(seen.node())
                                ? one.entry().number() >= firstNumber
                                : elsewhere.contains(
                                        one.entry().number() + "@" + one.node().id()));
        List<Action> parts = actions.stream()
                .filter(action ->
                        action.steps().stream().map(ClusterChange::origin).anyMatch(isStep))
                .toList();
        parts.forEach(begin(change)::include);
    }

    private void takeValues(ClusterChange change) {
        Sighting seen = change.origin();
        JournalEntry entry = seen.entry();
        Optional<Action> undone = actionOf(seen.id(entry.context().undoes())).filter(earlier -> entry.isApplied());
        Optional<Action> whole =
                switch (entry.source()) {
                    case "rollout" ->
                        Optional.ofNullable(progress.get(seen.node().id())).flatMap(last -> actionOf(last.id()));
                    case JournalEntry.FROM_PLUGIN ->
                        orderOf(seen).or(() -> newest().filter(
                                        last -> last.first().source().equals(JournalEntry.FROM_PLUGIN)));
                    default ->
                        newest().filter(last ->
                                undone.isPresent() && last.takenBack().equals(undone));
                };
        Action action = joinOrBegin(whole, change);
        if (undone.isPresent()) {
            action.lead(change);
        }
        undone.filter(earlier -> earlier.kind() == EntryKind.STEPWISE
                        || earlier.target().undoneBy().isPresent())
                .ifPresent(action::takesBack);
        if (entry.context().notes().containsKey(EntryContext.SUMMARY)) {
            order = action;
        }
    }

    /** The journal does not know which plugin has made a step. It goes by the beginning of the key, unless that is Kafka's. */
    private Optional<Action> orderOf(Sighting step) {
        return Optional.ofNullable(order)
                .filter(last -> SecretKeys.isKnownAsPublic(step.subject())
                        ? step.entry().timeMs()
                                        - last.steps()
                                                .get(last.steps().size() - 1)
                                                .origin()
                                                .entry()
                                                .timeMs()
                                < ORDER_IDLE_MS
                        : last.head()
                                .origin()
                                .subject()
                                .startsWith(step.subject().split("\\.", 2)[0] + "."));
    }

    /** A rollout takes its place in the order when it first ends, so a node that catches up later does not make it new. */
    private void takeRollout(ClusterChange change) {
        Sighting seen = change.origin();
        String id = seen.subject().split(" ", 2)[0];
        boolean isEnd = seen.entry().state() != Journal.State.IN_PROGRESS;
        Action rollout = joinOrBegin(Optional.ofNullable(rollouts.get(id)), change);
        rollouts.put(id, rollout);
        takeEarlySteps(id);
        if (rollout.isRunning()) {
            advance(rollout, change);
        } else if (isEnd
                && seen.node().isLocal()
                && seen.entry().result().equals(rollout.entry().result())) {
            rollout.lead(change);
        }
        Sighting previous = progress.put(seen.node().id(), seen);
        if (isEnd && (previous == null || previous.entry().state() != Journal.State.IN_PROGRESS)) {
            // A catch-up has no entry for its beginning.
            actionOf(seen.id(seen.entry().number() - 1))
                    .filter(last -> last.first().who().equals(seen.entry().who())
                            && names(seen, last.head().origin())
                            && seen.isNear(last.head().origin()))
                    .ifPresent(last -> absorb(rollout, last));
        }
        Optional.ofNullable(rollouts.get(seen.entry().context().note(EntryContext.UNDONE_ROLLOUT)))
                .ifPresent(rollout::takesBack);
    }

    private void takeEarlySteps(String id) {
        Action rollout = rollouts.get(id);
        if (rollout != null && earlySteps.containsKey(id)) {
            earlySteps.remove(id).forEach(step -> joinOrBegin(Optional.of(rollout), step));
        }
    }

    private void takePlugin(ClusterChange change) {
        Sighting seen = change.origin();
        JournalEntry entry = seen.entry();
        String rollout = entry.context().note(EntryContext.ROLLOUT);
        if (!rollout.isEmpty()) {
            earlySteps.computeIfAbsent(rollout, first -> new ArrayList<>()).add(change);
            takeEarlySteps(rollout);
            return;
        }
        Optional<Action> whole = Optional.ofNullable(progress.get(seen.node().id()))
                .filter(last -> isStepOf(last, seen))
                .flatMap(last -> actionOf(last.id()))
                .or(() -> Optional.ofNullable(update)
                        .filter(running -> running.isRunning() && entry.who().isEmpty() && followsRelease(seen)));
        String key = seen.node().id() + " " + seen.subject();
        Action trial = whole.isEmpty() && entry.before().values().stream().anyMatch(text -> text.contains(" on trial"))
                ? trials.remove(key)
                : null;
        Action action = joinOrBegin(whole.or(() -> Optional.ofNullable(trial)), change);
        if (trial != null) {
            advance(trial, change);
        } else if (entry.state() == Journal.State.ON_TRIAL && whole.isEmpty()) {
            trials.put(key, action);
        }
    }

    /** Whether the node's entry before this one belongs to an update, as when a shipped plugin is renewed at the start. */
    private boolean followsRelease(Sighting seen) {
        return actionOf(seen.id(seen.entry().number() - 1))
                .filter(last -> last.kind() == EntryKind.RELEASE)
                .isPresent();
    }

    /** A removal, or a trial that a stop has ended, may be recorded just after the end of its rollout. */
    private static boolean isStepOf(Sighting rollout, Sighting plugin) {
        if (rollout.entry().state() == Journal.State.IN_PROGRESS) {
            return names(rollout, plugin) || plugin.subject().isEmpty();
        }
        return names(rollout, plugin)
                && plugin.entry().number() == rollout.entry().number() + 1
                && (plugin.entry().source().equals("node")
                        || (rollout.entry().context().notes().containsKey(EntryContext.PLUGIN)
                                && rollout.entry()
                                        .context()
                                        .note(EntryContext.BROUGHT)
                                        .isEmpty()
                                && !plugin.entry().before().isEmpty()
                                && rollout.isNear(plugin)));
    }

    private static boolean names(Sighting rollout, Sighting plugin) {
        return plugin.kind() == EntryKind.PLUGIN
                && Stream.of(rollout.subject().split(" ", -1))
                        .anyMatch(word -> plugin.subject().equals("plugin " + word));
    }

    private void takeRelease(ClusterChange change) {
        Sighting seen = change.origin();
        if (seen.entry().state() == Journal.State.IN_PROGRESS) {
            update = begin(change);
            return;
        }
        Action action = joinOrBegin(
                Optional.ofNullable(update)
                        .filter(running -> running.isRunning() && seen.entry().state() != Journal.State.REFUSED),
                change);
        advance(action, seen.subject().equals(action.head().origin().subject()) ? change : action.head());
    }

    private Action begin(ClusterChange change) {
        return joinOrBegin(Optional.empty(), change);
    }

    private Action joinOrBegin(Optional<Action> whole, ClusterChange change) {
        Action action = whole.orElseGet(() -> new Action(change));
        if (whole.isPresent()) {
            action.add(change);
        } else {
            actions.add(action);
        }
        change.sightings().forEach(one -> byEntry.put(one.id(), action));
        return action;
    }

    /** Makes an action the newest, with this step as its head. */
    private void advance(Action action, ClusterChange head) {
        action.lead(head);
        actions.remove(action);
        actions.add(action);
    }

    private void absorb(Action whole, Action part) {
        if (!whole.equals(part) && actions.remove(part)) {
            part.steps().forEach(step -> joinOrBegin(Optional.of(whole), step));
        }
    }

    private Optional<Action> actionOf(String id) {
        return Optional.ofNullable(byEntry.get(id));
    }

    private Optional<Action> newest() {
        return actions.isEmpty() ? Optional.empty() : Optional.of(actions.get(actions.size() - 1));
    }
}
