package io.gregor.cluster.internal.rollout;

/**
 * A node's response to a {@link Call}. Immutable.
 *
 * @param needed whether the change makes a difference there
 * @param text the change's effect for {@code PREPARE}, the hidden errors for {@code POLL}
 * @param uses how often the change was used; -1 if every request of a client counts
 */
record Reply(Status status, boolean needed, String text, long uses, Traffic traffic) {
    static Reply of(Status status) {
        return new Reply(status, false, "", -1, Traffic.NONE);
    }
}
