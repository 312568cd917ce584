package io.gregor.api;

/**
 * Marks work that the default {@link Request#onForceComplete} has passed to {@code whenHurried}. The two defaults call
 * each other, so that an implementation may override either. If an implementation overrides neither, this mark stops
 * the recursion. Immutable.
 */
record ForceCompleteRecursionGuard(Request relayedBy, Runnable work) implements Runnable {
    static boolean isRelayedBy(Request request, Runnable work) {
        return work instanceof ForceCompleteRecursionGuard relayed && relayed.relayedBy == request;
    }

    @Override
    public void run() {
        work.run();
    }
}
