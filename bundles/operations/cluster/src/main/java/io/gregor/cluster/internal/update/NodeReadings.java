package io.gregor.cluster.internal.update;

import io.gregor.cluster.internal.judge.RolloutNodes;
import io.gregor.cluster.internal.judge.Watch;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Reads the counters of the members for a {@link Watch}, and throws if one has lost them. Owned by the leading thread. */
final class NodeReadings implements Watch.Nodes {
    private final UpdateCalls calls;
    private final RolloutNodes members;
    private final UpdateProgress progress;
    private final Runnable eachSlice;

    /** The process and the last step of each node. With another, its counters have begun again. */
    private final Map<Integer, String> marks = new HashMap<>();

    NodeReadings(UpdateCalls calls, RolloutNodes members, UpdateProgress progress, Runnable eachSlice) {
        this.calls = calls;
        this.members = members;
        this.progress = progress;
        this.eachSlice = eachSlice;
    }

    /** From now on, the node must stay as it was when it gave this answer. */
    void expect(int node, UpdateCall.Answer answer) {
        marks.put(node, mark(answer));
    }

    private static String mark(UpdateCall.Answer answer) {
        RestartCall.State state = answer.process();
        return answer.last().id() + (state == null ? "" : state.process());
    }

    /** Accepts the node as the next reading finds it. */
    void forget(int node) {
        marks.remove(node);
    }

    @Override
    public void pause() {
        calls.host().pause(Watch.SLICE_MS);
        eachSlice.run();
    }

    @Override
    public Map<Integer, Watch.Reading> read() {
        Map<Integer, Watch.Reading> readings = new TreeMap<>();
        for (int node : members.ids()) {
            UpdateCall.Answer answer = calls.ask(node, UpdateCall.STATUS);
            String mark = mark(answer);
            if (!marks.computeIfAbsent(node, first -> mark).equals(mark)) {
                throw UpdateCalls.lost(node);
            }
            readings.put(node, new Watch.Reading(answer.traffic(), -1, ""));
        }
        return readings;
    }

    @Override
    public void say(int node, String text) {
        progress.say(node, text);
    }
}
