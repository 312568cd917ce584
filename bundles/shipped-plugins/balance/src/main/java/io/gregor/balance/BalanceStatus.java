package io.gregor.balance;

import static io.gregor.api.shell.StatusLine.Level.NOTICE;
import static io.gregor.api.shell.StatusLine.Level.WARNING;

import io.gregor.api.shell.StatusLine;
import java.util.List;
import java.util.Optional;

/** The lines of this plugin in {@code cluster:status}. Each broker reports them alike. Immutable. */
final class BalanceStatus {
    /** The limit of the alert GregorBalanceStuck. */
    static final long STUCK_SECONDS = 900;

    private BalanceStatus() {}

    static Optional<StatusLine> ofOrder(boolean isPaused, double stalledSeconds, boolean hasMoves, boolean hasFailed) {
        if (isPaused) {
            return order(NOTICE, "the moves of the balance plugin are paused", "balance:resume");
        } else if (stalledSeconds > STUCK_SECONDS) {
            return order(WARNING, "an order of the balance plugin makes no progress", "balance:show");
        } else if (hasMoves) {
            return order(NOTICE, "an order of the balance plugin is running", "balance:show");
        } else if (hasFailed) {
            return order(NOTICE, "the last order of the balance plugin has left partitions unmoved", "balance:show");
        }
        return Optional.empty();
    }

    static StatusLine demoted(int id) {
        return broker("demoted", id, "is demoted, and leads only where no other can", "node:restore " + id);
    }

    static StatusLine leaving(int id) {
        return broker("leaving", id, "is being decommissioned", "balance:show");
    }

    private static Optional<StatusLine> order(StatusLine.Level level, String text, String command) {
        return Optional.of(StatusLine.of(level, "move", "", text, command).withNodes(List.of()));
    }

    private static StatusLine broker(String check, int id, String text, String command) {
        return StatusLine.of(NOTICE, check, "", "broker " + id + " " + text, command)
                .withNodes(List.of(id));
    }
}
