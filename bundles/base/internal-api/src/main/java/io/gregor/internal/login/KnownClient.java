package io.gregor.internal.login;

import java.util.List;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * A client that is connected to a node or was lately, and whether it would get in again. The names of the components are the
 * protocol between nodes. Immutable.
 *
 * @param last its chains are only {@link Chain#summary summaries}
 * @param lockOut null if it would get in
 * @param ofAddress the failures at its listener from its address. They may be those of anybody there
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

    /**
     * Whether the other is a later login of the same client, in another way. An open connection stays a client of its own, unless
     * only its certificate has been renewed. A client that gets its first certificate also gets another principal.
     */
    public boolean isReplacedBy(KnownClient other) {
        if (!idAndAddress().equals(other.idAndAddress()) || other.last.loginMs() <= last.loginMs()) {
            return false;
        }
        boolean isSamePrincipal = client().equals(other.client());
        if (!login().cameInLike(other.login())) {
            return isSamePrincipal && connections == 0;
        }
        return !login().certificate().equals(other.login().certificate())
                && (isSamePrincipal
                        || (connections == 0 && client().principal().equals(KafkaPrincipal.ANONYMOUS.toString())));
    }

    /** Returns what a client keeps when it gets another principal. */
    public List<String> idAndAddress() {
        return List.of(client().clientId(), client().address());
    }
}
