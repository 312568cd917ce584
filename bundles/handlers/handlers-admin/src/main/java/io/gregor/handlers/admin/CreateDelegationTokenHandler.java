package io.gregor.handlers.admin;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.broker.Forwarding;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.metadata.ServedMetadata;
import io.gregor.internal.node.HeapShare;
import io.gregor.internal.node.HeapShares;
import io.gregor.shared.room.FullShareWarning;
import io.gregor.shared.security.TokenRequests;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateDelegationTokenRequest;
import org.apache.kafka.common.requests.CreateDelegationTokenResponse;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.TokenInformation;
import org.apache.kafka.common.utils.Time;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * CreateDelegationToken: the controller creates a token for the requester, or for another owner if the requester has
 * the CreateTokens permission (KIP-48, KIP-373). Every node keeps every token, so there is a bound. Shared: handler threads.
 */
@Component
@ServesApi(api_key = 38, api_brief = true)
public final class CreateDelegationTokenHandler implements RequestHandler {
    /** A token with its SCRAM credentials, without its principals. */
    private static final long TOKEN_BYTES = 2000;

    /** A principal without the letters of its name. */
    private static final long PRINCIPAL_BYTES = 120;

    private final Authorization authorization;
    private final Forwarding forwarding;
    private final ServedMetadata metadata;
    private final HeapShares shares;
    private final FullShareWarning warning;

    @Activate
    public CreateDelegationTokenHandler(
            @Reference(target = "(role=broker)") Authorization authorization,
            @Reference Forwarding forwarding,
            @Reference(target = "(role=broker)") ServedMetadata metadata,
            @Reference HeapShares shares) {
        this.authorization = authorization;
        this.forwarding = forwarding;
        this.metadata = metadata;
        this.shares = shares;
        this.warning = new FullShareWarning(HeapShare.DELEGATION_TOKENS, shares, Time.SYSTEM);
    }

    @Override
    public void handle(Request request) {
        CreateDelegationTokenRequestData body =
                request.body(CreateDelegationTokenRequest.class).data();
        KafkaPrincipal requester = request.context().principal;
        KafkaPrincipal owner = TokenRequests.owner(request.context(), body);
        Errors refusal = refusal(request, body, requester, owner);
        if (refusal == Errors.NONE) {
            forwarding.forward(request);
        } else {
            request.respond(
                    CreateDelegationTokenResponse.prepareResponse(request.apiVersion(), 0, refusal, owner, requester));
        }
    }

    private Errors refusal(
            Request request, CreateDelegationTokenRequestData body, KafkaPrincipal requester, KafkaPrincipal owner) {
        if (!TokenRequests.areAllowed(request.context())) {
            return Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
        }
        if (!owner.equals(requester)
                && !authorization.isAllowed(
                        request.context(), AclOperation.CREATE_TOKENS, ResourceType.USER, owner.toString())) {
            return Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
        }
        boolean areUsers =
                body.renewers().stream().allMatch(renewer -> KafkaPrincipal.USER_TYPE.equals(renewer.principalType()));
        if (!areUsers) {
            return Errors.INVALID_PRINCIPAL_TYPE;
        }
        long usedBytes = metadata.image().delegationTokens().tokens().values().stream()
                .mapToLong(token -> bytes(token.tokenInformation()))
                .sum();
        if (usedBytes >= shares.maxBytes(HeapShare.DELEGATION_TOKENS)) {
            warning.log("a new delegation token is refused", request.context(), null, usedBytes);
            return Errors.POLICY_VIOLATION;
        }
        return Errors.NONE;
    }

    private static long bytes(TokenInformation token) {
        return TOKEN_BYTES
                + Stream.concat(Stream.of(token.owner(), token.tokenRequester()), token.renewers().stream())
                        .mapToLong(principal ->
                                PRINCIPAL_BYTES + 2L * principal.getName().length())
                        .sum();
    }
}
