package io.gregor.internal.login;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client that is connected to a node or was lately, and whether it would get in again. The names of the components are the
 * protocol between nodes. Immutable.
 *
 * @param last its chains are only {@link Chain#summary summaries}
 * @param lockOut null if it would get in
 * @param ofAddress the failures at its listener from its address, while it is locked out. They may be those of anybody there
 * @param ofUser those of them that have named its user, since that user last got in from there
 */
public record KnownClient(
        int node,
        RememberedLogin last,
        int connections,
        @Nullable LockOut lockOut,
        FailedLogins ofAddress,
        FailedLogins ofUser) {
    public Login login() {
        return last.login();
    }

    public Login.Client client() {
        return last.login().client();
    }

    /** Whether the other is a later login of the same client, in another way. */
    public boolean isReplacedBy(KnownClient other) {
        if (!idAndAddress().equals(other.idAndAddress()) || other.last.loginMs() <= last.loginMs()) {
            return false;
        }
        boolean isAlike = login().cameInLike(other.login());
        boolean hasSameCertificate = login().certificate().equals(other.login().certificate());
        if (client().equals(other.client())) {
            return !(isAlike && hasSameCertificate) && (connections == 0 || login().isContinuedBy(other.login()));
        }
        // A client gets another principal with its first certificate, and from new mapping rules.
        return isAlike
                && login().mechanism().isEmpty()
                && (login().certificate().isPresent() ? hasSameCertificate : connections == 0 && !hasSameCertificate);
    }

    /** Returns what a client keeps when it gets another principal. */
    public List<String> idAndAddress() {
        return List.of(client().clientId(), client().address());
    }
}
