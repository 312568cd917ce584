package io.gregor.tools.status;

import java.util.ArrayList;
import java.util.List;

/**
 * The state of a node at one moment. Immutable.
 *
 * @param reason why it is not ready, for people; may be empty
 * @param warnings what is wrong with a node that is ready
 */
public record NodeStatus(Phase phase, String reason, List<String> warnings) {
    public NodeStatus(Phase phase, String reason) {
        this(phase, reason, List.of());
    }

    /** A phase that these tools do not know becomes a part of the reason. */
    static NodeStatus of(String phaseId, String reason, List<String> warnings) {
        for (Phase known : Phase.values()) {
            if (known.id.equals(phaseId)) {
                return new NodeStatus(known, reason, warnings);
            }
        }
        return new NodeStatus(Phase.NOT_READY, line(phaseId, reason), warnings);
    }

    /** The warnings, and last the phase with its reason. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(warnings);
        lines.add(line(phase.id, reason));
        return lines;
    }

    private static String line(String phaseId, String reason) {
        return reason.isEmpty() ? phaseId : phaseId + ": " + reason;
    }
}
