package io.gregor.internal.login;

/**
 * The last login of a client. The names of the components are stored, and sent to other nodes. Times are in milliseconds since
 * the epoch. Immutable.
 *
 * @param firstMs when the node first saw the client
 * @param seenMs when the client was last known to be connected
 * @param hasRenewed whether the client has come with a renewed certificate before
 * @param lockedOutMs when a change of settings has locked it out; 0 if none has
 */
public record RememberedLogin(
        Login login, long firstMs, long loginMs, long seenMs, boolean hasRenewed, long lockedOutMs) {
    public static RememberedLogin of(Login login, long nowMs) {
        return new RememberedLogin(login, nowMs, nowMs, nowMs, false, 0);
    }

    /** Returns the entry after another login of the same client. */
    public RememberedLogin replacedBy(Login next, long nowMs) {
        boolean renews = login.certificate()
                .flatMap(before -> next.certificate().filter(after -> after.untilMs() > before.untilMs()))
                .isPresent();
        return new RememberedLogin(next, firstMs, nowMs, nowMs, hasRenewed || renews, 0);
    }

    public RememberedLogin with(Login other) {
        return new RememberedLogin(other, firstMs, loginMs, seenMs, hasRenewed, lockedOutMs);
    }

    public RememberedLogin seenAt(long nowMs) {
        return new RememberedLogin(login, firstMs, loginMs, nowMs, hasRenewed, lockedOutMs);
    }

    public RememberedLogin lockedOutAt(long nowMs) {
        return new RememberedLogin(login, firstMs, loginMs, seenMs, hasRenewed, nowMs);
    }
}
