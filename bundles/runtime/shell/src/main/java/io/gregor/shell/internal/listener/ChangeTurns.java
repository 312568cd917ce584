package io.gregor.shell.internal.listener;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Lets one command at a time change the cluster's listeners. All commands ask the broker with the lowest id. A turn ends by
 * itself, because its command may have died. Shared: any thread.
 */
final class ChangeTurns {

    private record Turn(String command, CompletableFuture<Boolean> end) {}

    private final AtomicReference<Turn> current =
            new AtomicReference<>(new Turn("", CompletableFuture.completedFuture(true)));
    private final Duration limit;

    ChangeTurns(Duration limit) {
        this.limit = limit;
    }

    /**
     * Waits for the end of the present turn, and begins the next.
     *
     * @throws IllegalStateException if another command that has waited gets it
     */
    String take(String command) {
        Turn previous = Objects.requireNonNull(current.get());
        previous.end().join();
        Turn next = new Turn(
                command,
                new CompletableFuture<Boolean>().completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS));
        if (!current.compareAndSet(previous, next)) {
            throw new IllegalStateException("another command is changing the cluster's listeners: try again");
        }
        return command;
    }

    /** Ends the command's turn, if it still has it. */
    String end(String command) {
        Turn turn = Objects.requireNonNull(current.get());
        if (turn.command().equals(command)) {
            turn.end().complete(true);
        }
        return command;
    }
}
