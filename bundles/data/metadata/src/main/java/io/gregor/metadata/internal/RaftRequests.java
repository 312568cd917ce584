package io.gregor.metadata.internal;

import io.gregor.api.Request;
import io.gregor.internal.dispatch.Authorization;
import io.gregor.shared.request.AsyncResponses;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.RaftManager;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * Passes requests to Raft and sends its responses, on the Raft thread or on the timer thread of a delayed fetch.
 * Serializing there is cheap, because the records of a fetch stay in their file. Shared: any thread.
 */
public final class RaftRequests {
    private final RaftManager<ApiMessageAndVersion> raft;
    private final Authorization authorization;

    public RaftRequests(RaftManager<ApiMessageAndVersion> raft, Authorization authorization) {
        this.raft = raft;
        this.authorization = authorization;
    }

    /** Authorizes the operation on the cluster, then passes the request to Raft. Called on a handler thread. */
    public <T extends ApiMessage> void handle(
            Request request,
            AclOperation operation,
            Class<? extends AbstractRequest> requestType,
            Class<T> responseType,
            Function<T, AbstractResponse> response) {
        RequestContext context = request.context();
        authorization.requireCluster(context, operation);
        AbstractRequest body = request.body(requestType);
        AsyncResponses.send(
                request,
                raft.handleRequest(context, context.header, body.data(), Time.SYSTEM.milliseconds()),
                data -> response.apply(responseType.cast(data)));
    }
}
