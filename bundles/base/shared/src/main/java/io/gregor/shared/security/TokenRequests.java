package io.gregor.shared.security;

import org.apache.kafka.common.errors.InvalidPrincipalTypeException;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * Decides which clients may send delegation token requests, and who owns a new token (KIP-48). Stateless. Shared: any
 * thread.
 */
public final class TokenRequests {
    private TokenRequests() {}

    /**
     * Whether a directly connected client may send token requests. It must have authenticated with SASL or a
     * certificate. It must not have used a token, which could otherwise renew itself for ever. If false, the caller
     * responds with DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.
     */
    public static boolean areAllowed(RequestContext context) {
        boolean isUnknown = context.securityProtocol == SecurityProtocol.PLAINTEXT
                || (context.securityProtocol == SecurityProtocol.SSL
                        && KafkaPrincipal.ANONYMOUS.equals(context.principal));
        return !isUnknown && areAllowedForwarded(context);
    }

    /** The check for a forwarded request. The forwarding broker has already checked the client's connection. */
    public static boolean areAllowedForwarded(RequestContext context) {
        return !context.principal.tokenAuthenticated();
    }

    /**
     * The owner of a new token: the requester, unless the request names another principal (KIP-373).
     *
     * @throws InvalidPrincipalTypeException if the named owner has no type
     */
    public static KafkaPrincipal owner(RequestContext context, CreateDelegationTokenRequestData request) {
        String name = request.ownerPrincipalName();
        if (name == null || name.isEmpty()) {
            return context.principal;
        }
        String type = request.ownerPrincipalType();
        if (type == null) {
            throw new InvalidPrincipalTypeException("the owner has no type: ownerPrincipalName=" + name);
        }
        return new KafkaPrincipal(type, name);
    }
}
