package io.gregor.node.internal.change;

import java.util.function.BooleanSupplier;

/**
 * Applies the stored values again every few seconds while a listener waits, so that it opens once its cause is gone.
 * Owned by the reconfiguration thread.
 */
final class ListenerRetry {

    static final long INTERVAL_MS = 5_000;

    private final EffectiveValues values;
    private final Reconfiguration.Scheduler scheduler;
    private final BooleanSupplier isFree;
    private boolean isScheduled;

    /** {@code isFree} tells that the stored values are known, and that no change is prepared on top of the applied ones. */
    ListenerRetry(EffectiveValues values, Reconfiguration.Scheduler scheduler, BooleanSupplier isFree) {
        this.values = values;
        this.scheduler = scheduler;
        this.isFree = isFree;
        values.whenListenerWaits(this::schedule);
    }

    /** Tries at once, if a listener waits and no change is in the way. */
    void now() {
        if (isFree.getAsBoolean() && values.hasWaitingListener()) {
            values.applyStored();
        }
    }

    /** Tries again in a moment if a stored value was refused, because it may name a class of a plugin that is arriving. */
    void afterPlugin() {
        if (!values.notApplied().isEmpty()) {
            schedule();
        }
    }

    private void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            scheduler.later(INTERVAL_MS, this::run);
        }
    }

    /** Also runs if the listener has just opened: another part may have failed for the same cause a moment before. */
    private void run() {
        isScheduled = false;
        if (isFree.getAsBoolean()) {
            values.applyStored();
        } else {
            schedule();
        }
    }
}
