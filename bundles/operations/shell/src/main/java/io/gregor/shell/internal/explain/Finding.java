package io.gregor.shell.internal.explain;

import java.util.Locale;

/**
 * One answer to why a client is slow. Immutable.
 *
 * @param because the cause in one sentence
 * @param advice the command or client setting that helps
 */
record Finding(Cause cause, String because, String advice) {
    /** The kinds of answers, which programs get in lower case with dashes. */
    enum Cause {
        ACL,
        ERRORS,
        REBALANCES,
        QUOTA,
        FILTER,
        FOLLOWER,
        HANDLER_THREADS,
        HANDLER,
        DISK,
        PROCESSORS,
        PAUSES,
        COORDINATOR,
        CONTROLLER,
        NOT_READING,
        TINY_BATCHES,
        RECONNECTS,
        NONE,
        UNKNOWN;

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
