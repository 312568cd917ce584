package io.gregor.internal.change;

import io.gregor.internal.login.KnownClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A validated change. The node calls either {@link #commit} or {@link #undo}, once. Reconfiguration thread. */
public interface PreparedChange {
    /** How the report of a removed listener begins. The journal tells such a removal by this text. */
    String DRAINED = "drained=";

    /**
     * Puts the new values into effect before it returns.
     *
     * @return completes when follow-up work, such as draining a removed listener, has ended; with a one-line report
     *     ({@code drained=12 closed=0 …}) that may be empty
     * @throws RuntimeException with the reason if the commit fails; the previous values stay in effect
     */
    CompletableFuture<String> commit();

    /** Releases the resources that {@code prepare} opened. */
    void undo();

    /** Returns a line for each doubt that is no reason to refuse the change. A dry run shows them too. */
    default List<String> warnings() {
        return List.of();
    }

    /** Returns a line for each loss that the user of a command must confirm. It may block, so stored values are not asked. */
    default List<String> losses() {
        return List.of();
    }

    /** Returns the clients that get in now, and could not connect again after the change. */
    default List<KnownClient> lockedOut() {
        return List.of();
    }

    /** A change that needs no preparation. */
    static PreparedChange of(Runnable commit) {
        return of(commit, "");
    }

    /** A change that needs no preparation, and has this report. */
    static PreparedChange of(Runnable commit, String report) {
        return new PreparedChange() {
            @Override
            public CompletableFuture<String> commit() {
                commit.run();
                return CompletableFuture.completedFuture(report);
            }

            @Override
            public void undo() {
                // nothing was opened
            }
        };
    }
}
