package io.gregor.handlers.admin.internal;

import io.gregor.api.Request;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.shared.security.TokenRequests;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData.DescribeDelegationTokenOwner;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeDelegationTokenRequest;
import org.apache.kafka.common.requests.DescribeDelegationTokenResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.security.token.delegation.TokenInformation;
import org.apache.kafka.security.DelegationTokenManager;

/**
 * Serves DescribeDelegationToken, for the requested owners or for all. The requester sees a token if it owns the token,
 * may renew it, or has permission to describe the token or its owner's tokens. Immutable.
 */
public record TokenDescription(Authorization authorization, DelegationTokenManager tokens) {
    public void respond(Request request) {
        if (!TokenRequests.areAllowed(request.context())) {
            respond(request, Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED, List.of());
        } else if (!tokens.isEnabled()) {
            respond(request, Errors.DELEGATION_TOKEN_AUTH_DISABLED, List.of());
        } else {
            respond(request, Errors.NONE, visible(request));
        }
    }

    private List<DelegationToken> visible(Request request) {
        List<DescribeDelegationTokenOwner> requested =
                request.body(DescribeDelegationTokenRequest.class).data().owners();
        RequestContext context = request.context();
        Optional<List<KafkaPrincipal>> owners = Optional.ofNullable(requested).map(TokenDescription::principals);
        return tokens.getTokens(token -> isVisible(context, owners, token));
    }

    private boolean isVisible(RequestContext context, Optional<List<KafkaPrincipal>> owners, TokenInformation token) {
        return DelegationTokenManager.filterToken(
                context.principal,
                owners,
                token,
                tokenId ->
                        authorization.isAllowed(context, AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, tokenId),
                owner -> authorization.isAllowed(
                        context, AclOperation.DESCRIBE_TOKENS, ResourceType.USER, owner.toString()));
    }

    private static List<KafkaPrincipal> principals(List<DescribeDelegationTokenOwner> owners) {
        return owners.stream()
                .map(owner -> new KafkaPrincipal(owner.principalType(), owner.principalName()))
                .toList();
    }

    private static void respond(Request request, Errors error, List<DelegationToken> rows) {
        request.respond(new DescribeDelegationTokenResponse(request.apiVersion(), 0, error, rows));
    }
}
