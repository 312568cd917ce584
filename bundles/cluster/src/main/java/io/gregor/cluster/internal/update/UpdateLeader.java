package io.gregor.cluster.internal.update;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import io.gregor.cluster.internal.call.CallFaults;
import io.gregor.cluster.internal.judge.RolloutNodes;
import io.gregor.cluster.internal.judge.Watch;
import io.gregor.cluster.internal.rollout.RolloutHost;
import io.gregor.cluster.internal.update.UpdateCall.Answer;
import io.gregor.internal.change.Journal;
import io.gregor.internal.cluster.Peers;
import io.gregor.internal.plugin.Updates.Change;
import io.gregor.internal.rollout.RolloutTerms;
import io.gregor.internal.rollout.Rollouts.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.osgi.framework.Version;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leads one update of the cluster, or one undo. Owned by the leading thread.
 *
 * <pre>
 *  all do a dry run ──▶ all are measured ──▶ one after the other updates and is watched ──▶ this node updates
 *        └─▶ refused          └────────────────────────────┴────────────────────────────────────┴─▶ rolled back
 * </pre>
 *
 * <p>This node is last and is not watched: its update may stop this bundle, and an undo would then uninstall the code
 * that leads. An undo deletes the release that it leaves, so it cannot go back, and no node is watched.
 */
final class UpdateLeader implements Watch.Nodes {
    private static final Logger LOGGER = LoggerFactory.getLogger("io.gregor.cluster.internal.rollout.UpdateSteering");
    private static final String SUBJECT = "release of the cluster";
    private static final long HANDLER_WATCH_MS = 5_000;

    /** A stricter {@code --max-errors} is meant for the new release, and must not keep a node from going back. */
    private static final double LEAST_ERROR_PERCENT_OF_UNDO = 1;

    /** A node that runs 0.1 names the version only in the outcome of its dry run, before any other. */
    private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+\\.\\d+");

    private final RolloutHost host;
    private final NodeServices services;
    private final UpdateCalls calls;
    private final String distribution;
    private final RolloutTerms terms;
    private final Consumer<String> progress;
    private final Map<Integer, String> before = new TreeMap<>();
    private final List<Integer> needed = new ArrayList<>();

    /** The nodes that were told to change, the latest first. */
    private final Deque<Integer> begun = new ArrayDeque<>();

    /** The last step of each node. One that names another has restarted, and its counters with it. */
    private final Map<Integer, String> steps = new HashMap<>();

    private String target = "";

    /** An empty distribution means an undo. */
    UpdateLeader(
            RolloutHost host,
            NodeServices services,
            String distribution,
            RolloutTerms terms,
            Consumer<String> progress) {
        this.host = host;
        this.services = services;
        this.calls = new UpdateCalls(host, services);
        this.distribution = distribution;
        this.terms = terms;
        this.progress = progress;
    }

    Result run() {
        RolloutNodes members;
        try {
            members = RolloutNodes.of(services.find(Peers.class).nodes(), terms);
            survey(members);
            check();
        } catch (RuntimeException refused) {
            return end(Journal.State.REFUSED, false, CallFaults.refusal(refused));
        }
        String where = target + " " + members.describe(needed);
        if (terms.isDryRun()) {
            return new Result(true, "dry run: the nodes accept " + where + ", nothing has changed");
        }
        note(Journal.State.IN_PROGRESS, "in progress: " + where);
        try {
            changeAll(members);
        } catch (RuntimeException worse) {
            return isUndo() ? incomplete(CallFaults.reason(worse)) : goBack(CallFaults.reason(worse));
        }
        return end(Journal.State.OTHER, true, (isUndo() ? "undone: " : "updated: ") + where);
    }

    /** Each leading node says so before it asks, so of two that start at once, at least one gives up. */
    private void survey(RolloutNodes members) {
        members.leftOut().forEach((node, why) -> say(node, "left out: " + why));
        for (int node : members.ids()) {
            Answer answer = calls.send(node, UpdateCall.STATUS).join();
            if (answer.leading() && node != members.leader()) {
                throw new IllegalArgumentException("node " + node + " leads another update; wait for it");
            }
            before.put(node, answer.running());
        }
    }

    /** A node may refuse if it runs the target already, so that the same command completes an interrupted update. */
    private void check() {
        String newest = before.values().stream()
                .max(Comparator.comparing(Version::parseVersion))
                .orElseThrow();
        Map<Integer, String> refusals = new TreeMap<>();
        before.forEach((node, running) -> {
            if (isUndo() && !running.equals(newest)) {
                say(node, "stays with " + running);
                return;
            }
            UpdateCall.Last dryRun = calls.take(node, step(distribution, running, true), line -> {})
                    .last();
            steps.put(node, dryRun.id());
            if (dryRun.done()) {
                accept(node, running, dryRun);
            } else {
                refusals.put(node, dryRun.text());
            }
        });
        refusals.forEach((node, reason) -> {
            if (!target.equals(before.get(node))) {
                throw new IllegalArgumentException("node " + node + ": " + reason);
            }
            say(node, "runs " + target + " already");
        });
    }

    private void accept(int node, String running, UpdateCall.Last dryRun) {
        String offered = Optional.ofNullable(dryRun.version())
                .or(() -> VERSION.matcher(dryRun.text())
                        .results()
                        .map(MatchResult::group)
                        .findFirst())
                .orElseThrow(
                        () -> new IllegalArgumentException("node " + node + " names no version: " + dryRun.text()));
        if (!needed.isEmpty() && !offered.equals(target)) {
            throw new IllegalArgumentException("node " + node + " would run version=" + offered + ", but node "
                    + needed.get(0) + " version=" + target + "; "
                    + (isUndo() ? "run update:undo on each node" : "put the same release on every machine"));
        }
        target = offered;
        needed.add(node);
        StringBuilder line = new StringBuilder(running + " -> " + target);
        dryRun.changes().stream()
                .collect(groupingBy(Change::way, TreeMap::new, mapping(Change::part, joining(", "))))
                .forEach((way, parts) -> line.append("; ")
                        .append(way.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                        .append(": ")
                        .append(parts));
        say(node, line.toString());
    }

    private void changeAll(RolloutNodes members) {
        List<Integer> others =
                needed.stream().filter(node -> node != members.leader()).toList();
        if (isUndo()) {
            others.forEach(this::change);
        } else if (!others.isEmpty()) {
            progress.accept("measuring all nodes before the change");
            Watch watch = new Watch(this, members, terms, host.time());
            for (int node : members.trialOrder(watch.measure())) {
                if (others.contains(node)) {
                    change(node);
                    watch.skip();
                    watch.observe(node);
                }
            }
        }
        if (needed.contains(members.leader())) {
            change(members.leader());
        }
    }

    private void change(int node) {
        begun.push(node);
        Answer answer = take(node, step(distribution, Objects.requireNonNull(before.get(node)), false));
        if (!answer.running().equals(target)) {
            throw new IllegalArgumentException(
                    "node " + node + ": it runs version=" + answer.running() + ", but its dry run had " + target);
        }
        steps.put(node, answer.last().id());
    }

    /** Goes by what each node runs, because a node that has not answered may have updated all the same. */
    private Result goBack(String reason) {
        List<String> faults = new ArrayList<>();
        for (int node : begun) {
            try {
                Answer now = calls.settle(node, calls.ask(node, UpdateCall.STATUS), line -> say(node, line));
                if (!now.running().equals(before.get(node))) {
                    take(node, step("", now.running(), false));
                }
            } catch (RuntimeException fault) {
                faults.add("not taken back: " + CallFaults.reason(fault));
            }
        }
        return faults.isEmpty()
                ? end(Journal.State.OTHER, false, "rolled back: " + reason)
                : incomplete(reason + "; " + String.join("; ", faults));
    }

    private Answer take(int node, UpdateCall.Step step) {
        Answer answer = calls.take(node, step, line -> say(node, line));
        if (!answer.last().done()) {
            throw new IllegalArgumentException(
                    "node " + node + ": " + answer.last().text());
        }
        say(node, answer.last().text());
        return answer;
    }

    private UpdateCall.Step step(String path, String from, boolean isDryRun) {
        long watchMs = Math.min(HANDLER_WATCH_MS, terms.durationMs());
        double errorPercent = Math.max(terms.errorPercent(), path.isEmpty() ? LEAST_ERROR_PERCENT_OF_UNDO : 0);
        return new UpdateCall.Step(
                UUID.randomUUID().toString(), path, from, terms.who(), watchMs, isDryRun, errorPercent);
    }

    private Result incomplete(String reason) {
        return end(Journal.State.OTHER, false, "incomplete: " + reason + "; update:show --cluster shows the releases");
    }

    private Result end(Journal.State state, boolean isDone, String text) {
        if (!terms.isDryRun()) {
            note(state, text);
        }
        return new Result(isDone, text);
    }

    private void note(Journal.State state, String result) {
        LOGGER.info("update of the cluster: {}", result);
        String was = before.values().stream().distinct().collect(joining(","));
        try {
            calls.patiently(() -> services.find(Journal.class))
                    .add(
                            terms.who(),
                            "shell",
                            Map.of(SUBJECT, was),
                            Map.of(SUBJECT, target.isEmpty() ? was : target),
                            state,
                            result);
        } catch (IllegalStateException stopping) {
            LOGGER.warn("the journal lacks an update of the cluster: reason={}", stopping.getMessage());
        }
    }

    private boolean isUndo() {
        return distribution.isEmpty();
    }

    @Override
    public void pause() {
        calls.pause(Watch.SLICE_MS);
    }

    @Override
    public Map<Integer, Watch.Reading> read() {
        Map<Integer, Watch.Reading> readings = new TreeMap<>();
        for (int node : before.keySet()) {
            Answer answer = calls.ask(node, UpdateCall.STATUS);
            if (steps.containsKey(node) && !answer.last().id().equals(steps.get(node))) {
                throw UpdateCalls.lost(node);
            }
            readings.put(node, new Watch.Reading(answer.traffic(), -1, ""));
        }
        return readings;
    }

    @Override
    public void say(int node, String text) {
        progress.accept("node " + node + ": " + text);
    }
}
