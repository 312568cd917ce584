package io.gregor.api.shell;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Adds lines to {@code cluster:status}, and thereby to the metric {@code gregor_status_conditions}. Register it as an OSGi
 * service. Of two versions of a plugin, the one that serves all connections is asked.
 */
@ConsumerType
public interface StatusProvider {
    /** The time that a call may take. */
    long LIMIT_MS = 500;

    /** The lines that are taken from one call, the worst first. */
    int MAX_LINES = 50;

    /**
     * Returns what is wrong or under way, as this node knows it. The node calls this for each status and several times a
     * minute, on a thread of its own, and never twice at a time. A call that throws or exceeds {@link #LIMIT_MS} gives a
     * line under "not asked".
     *
     * @return nothing while all is well
     */
    List<StatusLine> status();
}
