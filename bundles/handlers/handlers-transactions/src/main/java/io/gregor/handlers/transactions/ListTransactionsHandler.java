package io.gregor.handlers.transactions;

import io.gregor.api.Request;
import io.gregor.api.RequestHandler;
import io.gregor.api.ServesApi;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.internal.transactions.TransactionCoordinator;
import io.gregor.shared.request.AsyncResponses;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.requests.ListTransactionsRequest;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.ResourceType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * ListTransactions (KIP-664): lists this coordinator's transactions that the client may describe.
 * Shared: handler threads.
 */
@Component
@ServesApi(api_key = 66, api_brief = true)
public final class ListTransactionsHandler implements RequestHandler {
    private final TransactionCoordinator coordinator;
    private final Authorization authorization;

    @Activate
    public ListTransactionsHandler(
            @Reference(target = "(role=broker)") TransactionCoordinator coordinator,
            @Reference(target = "(role=broker)") Authorization authorization) {
        this.coordinator = coordinator;
        this.authorization = authorization;
    }

    @Override
    public void handle(Request request) {
        AsyncResponses.sendMessage(
                request,
                coordinator.list(request.body(ListTransactionsRequest.class).data()),
                listed -> visible(request.context(), listed));
    }

    private ListTransactionsResponseData visible(RequestContext context, ListTransactionsResponseData listed) {
        authorization.noteListing(context, ResourceType.TRANSACTIONAL_ID);
        // The client has not asked for any of these ids, so they are neither its uses nor its denials.
        return listed.setTransactionStates(listed.transactionStates().stream()
                .filter(state -> authorization.isAllowed(
                        context,
                        AclOperation.DESCRIBE,
                        ResourceType.TRANSACTIONAL_ID,
                        state.transactionalId(),
                        true,
                        false))
                .toList());
    }
}
