package io.gregor.tools.demo;

import io.gregor.tools.demo.Screen.Color;
import java.util.OptionalLong;

/** What the demo shows of one broker's replica. The end offset is empty if the broker does not tell it. Immutable. */
record ReplicaView(int broker, String address, State state, OptionalLong endOffset) {
    enum State {
        LEADER("LEADER, in sync", Color.GREEN),
        IN_SYNC("follower, in sync", Color.CYAN),
        OUT_OF_SYNC("not in sync", Color.YELLOW),
        STARTING("starting", Color.YELLOW),
        KILLED("KILLED", Color.RED);

        final String label;
        final Color color;

        State(String label, Color color) {
            this.label = label;
            this.color = color;
        }
    }

    boolean isLeader() {
        return state == State.LEADER;
    }

    boolean isInSync() {
        return isLeader() || state == State.IN_SYNC;
    }
}
