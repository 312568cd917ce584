package io.gregor.cluster.internal.update;

import io.gregor.cluster.internal.call.CallFaults;
import io.gregor.cluster.internal.judge.RolloutNodes;
import io.gregor.cluster.internal.judge.Watch;
import io.gregor.cluster.internal.update.UpdateCall.Answer;
import io.gregor.internal.rollout.ClusterUpdates.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Carries out a plan that needs no restart. Owned by the leading thread.
 *
 * <p>This node is last and is not watched: its update may stop this bundle, and an undo would then uninstall the code
 * that leads. In an undo, no node is watched.
 */
final class LiveUpdate {
    private final UpdateCalls calls;
    private final ClusterPlan plan;
    private final UpdateProgress progress;
    private final NodeReadings readings;

    /** The nodes that were told to change, the latest first. */
    private final Deque<Integer> begun = new ArrayDeque<>();

    LiveUpdate(UpdateCalls calls, ClusterPlan plan, UpdateProgress progress, Map<Integer, Answer> dryRuns) {
        this.calls = calls;
        this.plan = plan;
        this.progress = progress;
        readings = new NodeReadings(calls, plan.members(), progress, () -> {});
        dryRuns.forEach(readings::expect);
    }

    Result run() {
        try {
            changeAll(plan.members());
            return plan.done();
        } catch (RuntimeException worse) {
            return plan.canGoBack()
                    ? goBack(CallFaults.reason(worse))
                    : ClusterPlan.incomplete(CallFaults.reason(worse));
        }
    }

    private void changeAll(RolloutNodes members) {
        List<Integer> others =
                plan.needed().stream().filter(node -> node != members.leader()).toList();
        if (!plan.canGoBack()) {
            others.forEach(this::change);
        } else if (!others.isEmpty()) {
            progress.say("measuring all nodes before the change");
            Watch watch = new Watch(
                    readings, members, plan.order().terms(), calls.host().time());
            for (int node : members.trialOrder(watch.measure())) {
                if (others.contains(node)) {
                    change(node);
                    watch.skip();
                    watch.observe(node);
                }
            }
        }
        if (plan.needed().contains(members.leader())) {
            change(members.leader());
        }
    }

    private void change(int node) {
        begun.push(node);
        Answer answer = take(node, plan.order(), plan.versionBefore(node));
        if (!answer.running().equals(plan.target())) {
            throw new IllegalArgumentException("node " + node + ": it runs version=" + answer.running()
                    + ", but its dry run had " + plan.target());
        }
        readings.expect(node, answer);
    }

    /** Goes by what each node runs, because a node that has not answered may have updated all the same. */
    private Result goBack(String reason) {
        List<String> faults = new ArrayList<>();
        for (int node : begun) {
            try {
                Answer now = calls.settle(node, calls.ask(node, UpdateCall.STATUS), line -> progress.say(node, line));
                if (!now.running().equals(plan.versionBefore(node))) {
                    take(node, plan.order().reversed(), now.running());
                }
            } catch (RuntimeException fault) {
                faults.add("not taken back: " + CallFaults.reason(fault));
            }
        }
        return faults.isEmpty()
                ? ClusterPlan.rolledBack(reason)
                : ClusterPlan.incomplete(reason + "; " + String.join("; ", faults));
    }

    private Answer take(int node, UpdateOrder order, String from) {
        return calls.require(node, order.liveStep(from), progress);
    }
}
