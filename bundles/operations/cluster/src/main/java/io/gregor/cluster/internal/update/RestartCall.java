package io.gregor.cluster.internal.update;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the leading node of a rolling restart asks of a node. Immutable.
 *
 * @param process for a restart, the process that is meant, so that a repeated call spares its successor
 */
record RestartCall(Action action, String process, String who) {
    static final RestartCall STATE = new RestartCall(Action.STATE, "", "");

    enum Action {
        STATE,
        /** Notes what the operator must confirm. */
        WARNINGS,
        /** Notes why the cluster cannot spare the node now. */
        OBSTACLES,
        /** The same, and restarts if there is no such reason. */
        RESTART,
        /** Notes why the node has not got its leaders back. */
        TAKE_LEADERS
    }

    /** Has an empty {@code unready} if the node is ready. Immutable. */
    record State(String process, String unready, List<String> notes) {}

    State answer(NodeProcess node) {
        boolean isMeant = process.equals(node.id());
        List<String> notes =
                switch (action) {
                    case STATE -> List.of();
                    case WARNINGS ->
                        Stream.concat(node.doubts().stream(), node.cost().losses().stream())
                                .toList();
                    case OBSTACLES, RESTART -> node.cost().obstacles();
                    case TAKE_LEADERS ->
                        Stream.of(node.takeLeaders())
                                .filter(why -> !why.isEmpty())
                                .toList();
                };
        if (action == Action.RESTART && isMeant && notes.isEmpty()) {
            node.restart(who);
        }
        return new State(node.id(), node.unready(), notes);
    }
}
