package io.gregor.internal.handover;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.gregor.internal.node.EngineThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time in which a component that an update has stopped works on, while its successor starts. Shared: any thread
 * adds steps; the thread of the update runs them, in their order. A step whose moment has passed runs at once.
 *
 * <pre>
 * both exist, the previous one serves ──switchOver──▶ the successor serves ──end──▶ the previous one is gone
 *                  └───────────────────────────end──────────────────────────────────────▲
 * </pre>
 */
public final class Overlap {
    /** For a component that stops or starts for another reason: every step runs at once. */
    public static final Overlap NONE = new Overlap();

    private static final Logger LOGGER = LoggerFactory.getLogger(Overlap.class);

    private final Moment switching = new Moment();
    private final Moment ending = new Moment();

    static {
        NONE.switchOver();
        NONE.end();
    }

    private static final class Moment {
        /** Null once the moment has passed. */
        @GuardedBy("this")
        private @Nullable List<Runnable> steps = new ArrayList<>();

        void add(Runnable step) {
            synchronized (this) {
                if (steps != null) {
                    steps.add(step);
                    return;
                }
            }
            step.run();
        }

        synchronized List<Runnable> pass() {
            List<Runnable> due = Objects.requireNonNullElse(steps, List.of());
            steps = null;
            return due;
        }
    }

    /** Adds a step with which a successor begins to serve. It never runs if the update gives the successor up. */
    public void atSwitch(Runnable step) {
        switching.add(step);
    }

    /** Adds a step with which a stopped component ends its work, or lets go of a service. */
    public void atEnd(Runnable step) {
        ending.add(step);
    }

    /** Lets the successors serve. Throws what a step throws. */
    public void switchOver() {
        switching.pass().forEach(Runnable::run);
    }

    /** Ends the stopped components, and waits for their threads. Logs what a step throws. */
    public void end() {
        for (Runnable step : ending.pass()) {
            try {
                EngineThread.run(step);
            } catch (RuntimeException | LinkageError fault) {
                LOGGER.error("a replaced component does not end cleanly", fault);
            }
        }
    }
}
