package io.gregor.cluster.internal.rollout;

import io.gregor.internal.rollout.Change;
import io.gregor.internal.rollout.RolloutTerms;
import io.gregor.internal.rollout.Rollouts.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs one rollout. Owned by the steering thread; any thread may call {@link #abort}.
 *
 * <pre>
 *  all nodes check ──▶ all are measured ──▶ one after the other tries ──▶ all keep
 *        └─▶ refused          └───────────────────────┴─▶ rolled back        └─▶ incomplete
 * </pre>
 *
 * <p>The nodes are asked in the order of their ids, so the first one decides between two rollouts that start at once.
 */
final class Steering {
    private static final long SLICE_MS = 1_000;
    private static final long BASELINE_MS = 5_000;
    private static final long LATER_NODE_MS = 10_000;
    private static final long PROGRESS_MS = 5_000;

    /** How much longer a node is watched while evidence is lacking or in doubt. */
    private static final long OVERTIME_MS = 30_000;

    private static final long MIN_USES = 100;
    private static final long BUSY_REQUESTS_PER_SLICE = 5;

    private final String id =
            HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    private final RolloutHost host;
    private final Calls calls;
    private final RolloutTerms terms;
    private final Members members;
    private final Consumer<String> progress;
    private final CompletableFuture<String> aborted = new CompletableFuture<>();
    private final TrafficHistory history = new TrafficHistory();
    private final List<Integer> asked = new ArrayList<>();
    private final Map<Integer, Reply> replies = new TreeMap<>();
    private final Map<Integer, NodeJudge> judges = new LinkedHashMap<>();
    private final Map<Integer, Long> beganMs = new HashMap<>();
    private long renewedMs;

    Steering(RolloutHost host, Calls calls, RolloutTerms terms, Consumer<String> progress) {
        this.host = host;
        this.calls = calls;
        this.terms = terms;
        this.progress = progress;
        this.members = Members.of(calls.peers().nodes(), terms);
        this.renewedMs = host.time().hiResClockMs();
    }

    String id() {
        return id;
    }

    /** Has no effect once the nodes keep the change. */
    void abort(String reason) {
        aborted.complete(reason);
    }

    Result run(Change change) {
        try {
            prepare(change);
        } catch (RuntimeException refused) {
            return end(
                    false,
                    "refused, nothing has changed: " + Calls.reason(refused)
                            + (Calls.isUnreachable(refused) ? "; --skip leaves a node out" : ""));
        }
        if (terms.isDryRun()) {
            return new Result(true, "dry run: the nodes accept it, nothing has changed");
        }
        try {
            tryOnAll();
        } catch (RuntimeException worse) {
            return end(false, "rolled back: " + Calls.reason(worse));
        }
        return keep(change);
    }

    private void prepare(Change change) {
        progress.accept("rollout " + id + ": " + change.title());
        members.leftOut().forEach((node, why) -> say(node, "left out: " + why));
        Call call =
                new Call(Call.Step.PREPARE, id, "", new Call.Offer(change, terms, members.steerer(), members.ids()));
        for (int node : members.ids()) {
            if (!terms.isDryRun()) {
                asked.add(node);
            }
            replies.put(node, call(node, call));
            say(node, reply(node).text());
        }
    }

    private void tryOnAll() {
        if (replies.values().stream().noneMatch(Reply::needed)) {
            return;
        }
        progress.accept("measuring all nodes before the change");
        poll();
        do {
            nextSlice();
        } while (history.slices() * SLICE_MS < Math.min(BASELINE_MS, terms.durationMs()));
        Map<Integer, Traffic> before = history.last(history.slices());
        for (int node : members.trialOrder(
                one -> before.getOrDefault(one, Traffic.NONE).ofClients().requests()
                        >= BUSY_REQUESTS_PER_SLICE * history.slices())) {
            if (reply(node).needed()) {
                tryOn(node, judges.isEmpty());
            }
        }
    }

    private void tryOn(int node, boolean isFirst) {
        long durationMs = isFirst ? terms.durationMs() : Math.min(terms.durationMs(), LATER_NODE_MS);
        long neededUses = isFirst && !terms.allowsIdle() ? MIN_USES : 0;
        NodeJudge judge = new NodeJudge(node, terms, history);
        judges.put(node, judge);
        call(node, Call.of(Call.Step.BEGIN, id));
        long startMs = nowMs();
        beganMs.put(node, startMs);
        say(node, "on trial for " + seconds(durationMs));
        long shownMs = 0;
        while (true) {
            nextSlice();
            long elapsedMs = nowMs() - startMs;
            long uses = reply(node).uses() < 0 ? judge.requests() : reply(node).uses();
            String metrics =
                    seconds(elapsedMs) + ": " + (reply(node).uses() < 0 ? "" : "uses=" + uses + " ") + judge.metrics();
            boolean isLate = elapsedMs >= durationMs + OVERTIME_MS;
            if (isLate && uses < neededUses) {
                throw new IllegalArgumentException(
                        "node " + node + ": too little traffic to tell: uses=" + uses + " needed=" + neededUses
                                + "; give it longer with --for, or do without evidence with --allow-idle");
            }
            if (isLate || (elapsedMs >= durationMs && uses >= neededUses && !judge.isInDoubt())) {
                say(node, "passed after " + metrics);
                return;
            }
            if (elapsedMs - shownMs >= PROGRESS_MS) {
                shownMs = elapsedMs;
                say(node, (uses < neededUses ? "waiting for " + neededUses + " uses, " : "") + "after " + metrics);
            }
        }
    }

    /** Judges every node that has the change, not only the latest. */
    private void nextSlice() {
        host.await(aborted, SLICE_MS);
        if (aborted.isDone()) {
            throw new IllegalArgumentException(aborted.join());
        }
        poll();
        judges.forEach((node, judge) -> judge.evaluate(members.comparedWith(node, judges.keySet()))
                .ifPresent(symptom -> {
                    String hidden = reply(node).text();
                    throw new IllegalArgumentException("node " + node + ": " + symptom
                            + (hidden.isEmpty() ? "" : "; clients were told to retry instead of " + hidden));
                }));
    }

    private void poll() {
        renewedMs = nowMs();
        Map<Integer, Traffic> totals = new TreeMap<>();
        calls.sendAll(asked, Call.of(Call.Step.POLL, id)).forEach((node, reply) -> {
            replies.put(node, reply.join());
            totals.put(node, reply(node).traffic());
        });
        history.add(totals);
    }

    /** Once a node may have kept the change, the only way to one state on all nodes is forward. */
    private Result keep(Change change) {
        List<Integer> kept = new ArrayList<>();
        List<String> faults = new ArrayList<>();
        boolean isDecided = false;
        for (int node : members.keepOrder()) {
            try {
                call(node, Call.of(Call.Step.KEEP, id));
                kept.add(node);
            } catch (RuntimeException fault) {
                if (!isDecided && !Calls.isUnreachable(fault)) {
                    return end(false, "rolled back: " + Calls.reason(fault));
                }
                faults.add(Calls.reason(fault));
            }
            isDecided = true;
        }
        beganMs.clear();
        String where = change.title() + " nodes=" + list(kept)
                + (members.leftOut().isEmpty()
                        ? ""
                        : " leftOut=" + list(members.leftOut().keySet()));
        return faults.isEmpty()
                ? end(true, "rolled out: " + where)
                : end(false, "incomplete: " + where + "; " + String.join("; ", faults) + "; roll it out again");
    }

    private Result end(boolean isDone, String text) {
        calls.statuses(asked, new Call(Call.Step.END, id, text, null)).forEach((node, status) -> {
            Long sinceMs = beganMs.get(node);
            if (status.text().equals(text)) {
                if (sinceMs != null) {
                    say(node, "rolled back after " + seconds(nowMs() - sinceMs));
                }
            } else if (status.rollout().equals(id)) {
                say(node, status.text());
            } else if (replies.containsKey(node)) {
                say(
                        node,
                        "no response; it ends its part by itself after " + seconds(Participant.LEASE_MS)
                                + ", or when it restarts");
            }
        });
        return new Result(isDone, text);
    }

    /** Renews the leases of the other nodes while it waits. */
    private Reply call(int node, Call call) {
        CompletableFuture<Reply> reply = calls.send(node, call);
        while (!reply.isDone()) {
            host.await(reply, SLICE_MS);
            if (nowMs() - renewedMs >= SLICE_MS) {
                renewedMs = nowMs();
                calls.sendAll(asked.stream().filter(other -> other != node).toList(), Call.of(Call.Step.POLL, id));
            }
        }
        return reply.join();
    }

    private Reply reply(int node) {
        return Objects.requireNonNull(replies.get(node));
    }

    private void say(int node, String text) {
        progress.accept("node " + node + ": " + text);
    }

    private long nowMs() {
        return host.time().hiResClockMs();
    }

    private static String seconds(long ms) {
        return String.format(Locale.ROOT, "%.1fs", ms / 1e3).replace(".0s", "s");
    }

    private static String list(Collection<Integer> nodes) {
        return nodes.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
    }
}
