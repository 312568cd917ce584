package io.gregor.cluster.internal.update;

import io.gregor.cluster.internal.judge.RolloutNodes;
import io.gregor.internal.rollout.ClusterUpdates.End;
import io.gregor.internal.rollout.ClusterUpdates.Result;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * An order that the nodes have accepted. Immutable.
 *
 * @param before the version of each member
 * @param needed the members that change
 * @param target empty if they only restart
 */
record ClusterPlan(
        UpdateOrder order,
        RolloutNodes members,
        Map<Integer, String> before,
        List<Integer> needed,
        String target,
        boolean byRestart) {
    String where() {
        return (target + " " + members.describe(needed)).strip();
    }

    String versionBefore(int node) {
        return Objects.requireNonNull(before.get(node));
    }

    /** Only an update can: an undo deletes the release that it leaves. */
    boolean canGoBack() {
        return order.kind() == UpdateOrder.Kind.UPDATE;
    }

    Result done() {
        return new Result(End.DONE, order.kind().done + ": " + where());
    }

    static Result rolledBack(String reason) {
        return new Result(End.FAILED, "rolled back: " + reason);
    }

    static Result incomplete(String reason) {
        return new Result(End.FAILED, "incomplete: " + reason + "; update:show --cluster shows the releases");
    }
}
