package io.gregor.tools.status;

/** What the node of a home is doing. The node itself names the first six, and the tools find out the others. */
public enum Phase {
    STARTING("starting"),
    CATCHING_UP("catching up"),
    READY("ready"),
    FENCED("fenced"),
    DRAINING("draining"),
    STOPPING("stopping"),
    /** The process runs, but has no shell. It soon opens one, or ends. */
    STARTING_OR_STOPPING("starting or stopping"),
    /** The node does not answer, or names a phase that is newer than these tools. */
    NOT_READY("not ready"),
    FAILED("failed"),
    /** The process has ended without stopping the node. */
    DEAD("dead"),
    NOT_RUNNING("not running");

    /** Scripts read it in JSON, so it never changes. */
    final String id;

    Phase(String id) {
        this.id = id;
    }

    /** Whether the node is known to have opened its listeners, and has not begun to stop. */
    public boolean hasStarted() {
        return this == CATCHING_UP || this == READY || this == FENCED || this == DRAINING;
    }
}
