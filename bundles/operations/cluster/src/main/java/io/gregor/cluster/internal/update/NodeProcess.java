package io.gregor.cluster.internal.update;

import io.gregor.internal.rollout.StopCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** This node's own part in a rolling restart. Shared: any thread that may block. */
public interface NodeProcess extends StopCheck {
    /** Differs after each start. */
    String id();

    /** Why the node is not ready; empty if it is. */
    String unready();

    /** Why it might not come back after a restart. */
    List<String> doubts();

    /** What would stop its start with this distribution. Throws {@link IllegalStateException} if it cannot tell. */
    Optional<String> startObstacle(Path distribution);

    /** Drains the node, and ends it with the status for a restart. Returns at once; further calls do nothing. */
    void restart(String who);

    /** Has the controller elect this broker wherever it is the preferred leader. Returns why not; empty if it has. */
    String takeLeaders();
}
