package io.gregor.launcher;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;

/**
 * The service through which the node exits the process, with a reason and a status. The first request wins. The exit
 * runs on its own thread, so the caller continues. Shared: any thread; see {@link #accept}.
 */
final class ExitRequest implements ObjIntConsumer<String> {
    /** The service property that distinguishes it from other {@code ObjIntConsumer} services. */
    static final String PROPERTY = "gregor.exit";

    /** Asks the supervisor for another start; {@code EX_TEMPFAIL}. */
    private static final int RESTART = 75;

    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final Consumer<String> onFailure;
    private final IntConsumer exit;

    /**
     * Waits for the first request.
     *
     * @param onFailure receives the reason for a failure, before anything stops
     * @param exit may block and need not return
     */
    ExitRequest(Consumer<String> onFailure, IntConsumer exit) {
        this.onFailure = onFailure;
        this.exit = exit;
    }

    @Override
    public void accept(String reason, int requested) {
        if (!status.complete(requested)) {
            return;
        }
        try {
            if (isFailure(requested)) {
                onFailure.accept(reason);
            }
        } finally {
            new Thread(() -> exit.accept(requested), "gregor-exit").start();
        }
    }

    /** Whether an exit was requested. Later failures are a consequence of it. */
    boolean isRequested() {
        return status.isDone();
    }

    /** The requested status, or {@code other} if no exit was requested. */
    int statusOr(int other) {
        return status.getNow(other);
    }

    static boolean isFailure(int status) {
        return status != 0 && status != RESTART;
    }
}
